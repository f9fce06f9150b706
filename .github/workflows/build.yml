# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
name: Build, test and package

on:
  push:
    branches: [main]
    tags: ['v*']
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  linux:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    container:
      image: debian:13
      options: --init --cap-add SYS_PTRACE # tests watch their programs with strace
    env:
      # This job cannot run the following tests, and lists them as skipped (tests/runner/allowed-skips.toml):
      # - shared: those that read other projects' files (CONTRIBUTING.md). These are tst_agetestkit, tst_awsrecordings,
      #   tst_proxmoxrecordings, tst_pvereplay, tst_pveschema, tst_sopssamples, and single cases of other tests.
      # - mount: the full-disk case of tst_clearerrors, because the container is not privileged.
      # - Those that need the programs of ./dev conformance: Flux, Kubernetes, moto, OpenTofu, sops and talosctl.
      CASTELLO_CI_LACKS: shared mount
      CASTELLO_HOMEPAGE: ${{ github.server_url }}/${{ github.repository }}
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git openssh-server
      - uses: actions/checkout@v5
        with: {fetch-depth: 0, persist-credentials: false} # clang-tidy asks the history
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: bash .ci/run
      - run: ./dev package
      - uses: actions/upload-artifact@v7
        with: {name: castello-linux, path: build/packages, if-no-files-found: error}

  # These two run the default tier. They package even if a test failed, so that a person can try the program.
  # The packages of a tag are signed if the secrets are set; see docs/installing.md.
  macos:
    runs-on: macos-15
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v5
        with: {persist-credentials: false}
      - run: app/packaging/macos.sh test
      - run: app/packaging/macos.sh package
        env:
          APPLE_APP_PASSWORD: ${{ github.ref_type == 'tag' && secrets.APPLE_APP_PASSWORD || '' }}
          APPLE_ID: ${{ github.ref_type == 'tag' && secrets.APPLE_ID || '' }}
          APPLE_TEAM_ID: ${{ github.ref_type == 'tag' && secrets.APPLE_TEAM_ID || '' }}
          MACOS_CERTIFICATE: ${{ github.ref_type == 'tag' && secrets.MACOS_CERTIFICATE || '' }}
          MACOS_CERTIFICATE_PASSWORD: ${{ github.ref_type == 'tag' && secrets.MACOS_CERTIFICATE_PASSWORD || '' }}
        if: ${{ !cancelled() }}
      - uses: actions/upload-artifact@v7
        if: ${{ !cancelled() }}
        with: {name: castello-macos, path: build/packages, if-no-files-found: error}

  windows:
    runs-on: windows-2025
    timeout-minutes: 180
    defaults:
      run:
        shell: msys2 {0}
    steps:
      - uses: actions/checkout@v5
        with: {persist-credentials: false}
      - uses: msys2/setup-msys2@v2
        with: {msystem: UCRT64, update: true}
      - run: app/packaging/windows.sh test
      - run: app/packaging/windows.sh package
        env:
          WINDOWS_CERTIFICATE: ${{ github.ref_type == 'tag' && secrets.WINDOWS_CERTIFICATE || '' }}
          WINDOWS_CERTIFICATE_PASSWORD: ${{ github.ref_type == 'tag' && secrets.WINDOWS_CERTIFICATE_PASSWORD || '' }}
        if: ${{ !cancelled() }}
      - uses: actions/upload-artifact@v7
        if: ${{ !cancelled() }}
        with: {name: castello-windows, path: build/packages, if-no-files-found: error}

  release:
    if: github.ref_type == 'tag'
    needs: [linux, macos, windows]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with: {pattern: castello-*, merge-multiple: true}
      - run: sha256sum castello* >SHA256SUMS
      - run: gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes castello* SHA256SUMS
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
