name: publish
"on":
  push:
    branches:
      - main
permissions:
  contents: read
  packages: write
jobs:
  image:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
        with:
          submodules: recursive
          fetch-depth: 0
      - uses: docker/login-action@v4
        with:
          registry: ghcr.io
          username: ${{ github.actor }}
          password: ${{ secrets.GITHUB_TOKEN }}
      - id: version
        run: echo "tag=main-${GITHUB_SHA::7}-$(date +%s)" >> "$GITHUB_OUTPUT"
      - uses: docker/build-push-action@v7
        with:
          context: "."
          file: Containerfile
          push: true
          tags: ghcr.io/tazlab/blog:${{ steps.version.outputs.tag }}
