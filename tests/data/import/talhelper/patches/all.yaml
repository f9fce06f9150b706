machine:
  env:
    ZONE: ${ZONE:-cellar}
    PRICE: $$5
    OWNER: ${OWNER}
