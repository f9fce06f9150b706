machine:
  env: {GPU: "yes"}
