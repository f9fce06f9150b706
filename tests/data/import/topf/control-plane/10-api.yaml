cluster:
  apiServer:
    extraArgs: {v: "4"}
