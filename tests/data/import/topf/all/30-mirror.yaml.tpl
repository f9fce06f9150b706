machine:
  env:
    MIRROR: {{ env "MIRROR" }}
