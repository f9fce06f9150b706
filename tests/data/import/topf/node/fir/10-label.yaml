machine:
  nodeLabels: {disk: ssd}
