machine:
  env: {LEVEL: later}
