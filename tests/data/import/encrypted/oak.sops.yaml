#ENC[AES256_GCM,data:ZeRLzx542ewA,iv:aKxpXDLWxuSiy6k077PWfNz+A2wzyEYNX00z1/RtoUY=,tag:Myi0Y/NBBbqwZnMP7lH4SA==,type:comment]
version: ENC[AES256_GCM,data:LDscfshIYf8=,iv:wK/Uw3Bdz9DcoQ5Wt2SzJRODJntbQsNTR77R2UKAuVc=,tag:J31w6PsWmngNrTOPtt2abQ==,type:str]
machine:
    type: ENC[AES256_GCM,data:cqG82tJMCi9rmQTX,iv:FCLbPBDFHZRumvJCZMyWKMebQiyNrfNHoYfG62xxiZo=,tag:mPUpBw41v7XhyJtcyMjBHQ==,type:str] #ENC[AES256_GCM,data:tW4UlPq5Eg==,iv:5Ao8TR3JIcgxKoUivziKluMqjLL2l8qxIjUWWytfmuA=,tag:jwRKcE+fQTUFV94byulgAQ==,type:comment]
    token: ENC[AES256_GCM,data:o32LS4N5,iv:XbrqKpZJ5ZeNi9UxJ3aQO647Yms8TbJ9S49om5KNVl8=,tag:s9/3PxsgDhr+7m2zuuuxnA==,type:str]
    certSANs:
        - ENC[AES256_GCM,data:BwNMhg==,iv:GBkhWO4wSxJLnb1cmvEaqJiALi9ztTV6Na4M4D+CZIo=,tag:2BWh5kDL4Vlh5c1PEtRspA==,type:comment]
        - ENC[AES256_GCM,data:vjnuZdY=,iv:iwi6Nlw/M/rHu8aJPA8sAsdLcF4MQtngVROS0xzVlvY=,tag:OtfB8NzqcYKVnzbXcb4y2A==,type:str]
        - ENC[AES256_GCM,data:kZtWpA==,iv:ofCcNe481R1/XvAh8FHSPX/uKe1ScNm5YKKiCuPGvSA=,tag:lYNT03Lc3ub7Qu63bfsw9w==,type:comment]
        - ENC[AES256_GCM,data:Z4lEIFw=,iv:zKMC9/EJjQzly4gBOuYyou0EecJNLhagSgxHSrWnKaw=,tag:uLgeqiU9P/OMhwvIxRpYwA==,type:str]
    env:
        ZONE: ENC[AES256_GCM,data:fT2wuw/n,iv:kF+5gt9+ZW8g9ezTLrOaRXYMILeN/DqPA1FVg/tTJ1s=,tag:tCGBk4sbjHK3y8+eOxop2w==,type:str]
sops:
    age:
        - enc: |
            -----BEGIN AGE ENCRYPTED FILE-----
            YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBzRE0vRWFaWExoSmJ4SFdP
            SkFCcjUzd0lzRU9RdWhjVmpkUVB6RFAvZ1ZjCjFpcG9FT0cveERHSUp1aDFCcjU1
            eVhTdmczOVpSYS9wblpVL2UyL2NOQXcKLS0tIDcrNnhYZGVLZGxWYWl0YWdNMEdU
            dE55T3NidTMwSm04STVSalAyMzVJM00KmLbTsBMZcLq2Fz1Nudzml+7iGkdE7BPU
            sKr3YGI0GoMZLH2577jghGmrz0sRpy0Z/tBDPjdULfevVGt/55jiKw==
            -----END AGE ENCRYPTED FILE-----
          recipient: age1uvdpx99hl0ssgxa0aayks4ry56psy7amjl4ymehghr4xlegqgdlqf9mzrk
    lastmodified: "2026-12-25T22:32:47Z"
    mac: ENC[AES256_GCM,data:xQ4aiOGTroFUUHdrB77KFk9pbfCCUfi+f5itS5syATz/HRBOKqFYgtChpUlDGwSLNOutLndwcRLwfhJat0F7a53scTFVlOwXJhYXS72Gh4yDOjxIB1xBBMJd330VE7o7I6XKWEAB/KemxBQO32+pB8SVuwDTn4WX800BZzMwkzI=,iv:0xjCxNcwRmV1WG5FmiO5hzn0eCYMNleFZ465NUvpidY=,tag:DHy8kHSa9dC3xCO3cCoY6g==,type:str]
    unencrypted_suffix: _unencrypted
    version: 3.13.1
---
apiVersion: ENC[AES256_GCM,data:RnnNsG46YE4=,iv:n5st42mzDmBxBT8cp2ahvp5Bb5zVtnTBTd8koRMVdXg=,tag:GmRdpMIGdqHE+/szfJSIIQ==,type:str]
kind: ENC[AES256_GCM,data:qQYcOEO2TlRydflu5xE=,iv:ex4gWhC2LWGu4M0HAmhGGgSB7MZh8xRLInMNzQRAvPI=,tag:Z+ksSvMxfOyJQdcFl9/iRg==,type:str]
hostname: ENC[AES256_GCM,data:uop+,iv:kgBbkHePWmh9k9HNrKyukORxWHK+WyeImN/DEGiZRhQ=,tag:FjMStxCYfFUT5pdQaP3tCQ==,type:str]
sops:
    age:
        - enc: |
            -----BEGIN AGE ENCRYPTED FILE-----
            YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBzRE0vRWFaWExoSmJ4SFdP
            SkFCcjUzd0lzRU9RdWhjVmpkUVB6RFAvZ1ZjCjFpcG9FT0cveERHSUp1aDFCcjU1
            eVhTdmczOVpSYS9wblpVL2UyL2NOQXcKLS0tIDcrNnhYZGVLZGxWYWl0YWdNMEdU
            dE55T3NidTMwSm04STVSalAyMzVJM00KmLbTsBMZcLq2Fz1Nudzml+7iGkdE7BPU
            sKr3YGI0GoMZLH2577jghGmrz0sRpy0Z/tBDPjdULfevVGt/55jiKw==
            -----END AGE ENCRYPTED FILE-----
          recipient: age1uvdpx99hl0ssgxa0aayks4ry56psy7amjl4ymehghr4xlegqgdlqf9mzrk
    lastmodified: "2026-12-25T22:32:47Z"
    mac: ENC[AES256_GCM,data:xQ4aiOGTroFUUHdrB77KFk9pbfCCUfi+f5itS5syATz/HRBOKqFYgtChpUlDGwSLNOutLndwcRLwfhJat0F7a53scTFVlOwXJhYXS72Gh4yDOjxIB1xBBMJd330VE7o7I6XKWEAB/KemxBQO32+pB8SVuwDTn4WX800BZzMwkzI=,iv:0xjCxNcwRmV1WG5FmiO5hzn0eCYMNleFZ465NUvpidY=,tag:DHy8kHSa9dC3xCO3cCoY6g==,type:str]
    unencrypted_suffix: _unencrypted
    version: 3.13.1
