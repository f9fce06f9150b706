# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154 # the variables are those of ./dev
#
# Part of ./dev: other people's programs for ./dev conformance.

# Outside of the reference system, which has no micromamba. Debian's age knows no post-quantum keys.
fetch_from_conda_forge() {
    [ -x "$cache_dir/peers/bin/kube-scheduler" ] ||
        micromamba create -y -q -p "$cache_dir/peers" -c conda-forge talosctl=1.12.6 'age>=1.3' go-sops \
            kubernetes-server=1.34.3 etcd kubernetes-helm=4.2.0 >&2 ||
        say "talosctl, age 1.3, Kubernetes' servers, etcd and Helm 4 come by micromamba, or put them into $cache_dir/bin; without them their tests are skipped"
}

# The same for OpenTofu. Its provider for Proxmox VE wants a newer Go than the reference system has.
fetch_opentofu() {
    [ -x "$cache_dir/tofu/bin/tofu" ] || micromamba create -y -q -p "$cache_dir/tofu" -c conda-forge opentofu=1.11.5 >&2 ||
        say "OpenTofu comes by micromamba, or put it into $cache_dir/bin"
    local name module=github.com/bpg/terraform-provider-proxmox@v0.111.1
    [ -x "$cache_dir/bin/terraform-provider-proxmox" ] || (
        say "Building $module"
        cd / && go mod download "$module" && cd "$(go env GOMODCACHE)/$module" &&
            CGO_ENABLED=0 go build -o "$cache_dir/bin/terraform-provider-proxmox" .
    ) >&2 || true
    for name in proxmox talos sops; do
        [ -x "$cache_dir/bin/terraform-provider-$name" ] ||
            say "Put terraform-provider-$name, in the version of resources/tofu/versions.tf, into $cache_dir/bin; without it the tests of OpenTofu are skipped"
    done
}

# The same for the blog.
fetch_blog_programs() {
    [ -x "$cache_dir/blog/bin/traefik" ] ||
        micromamba create -y -q -p "$cache_dir/blog" -c conda-forge hugo=0.162.1 nginx=1.31.1 traefik=3.7.1 dart-sass nodejs >&2 ||
        say "Hugo, nginx, Traefik, Dart Sass and Node.js come by micromamba; without them the test of the blog is skipped"
}

install_moto() {
    [ -x "$cache_dir/moto/bin/moto_server" ] ||
        { python3 -m venv "$cache_dir/moto" && "$cache_dir/moto/bin/pip" install -q 'moto[server]==5.2.7'; } >&2 ||
        say "moto could not be installed; the tests against it are skipped"
    ln -sf "$cache_dir/moto/bin/moto_server" "$cache_dir/bin/moto_server"
}

bench_tofu() {
    build_here dev castello # the time is the lab's, not the processor's
    PATH=$cache_dir/bin:$cache_dir/tofu/bin:$PATH CASTELLO_SOURCE_DIR=$source_dir CASTELLO_BINARY_DIR=$source_dir/build/dev \
        PYTHONPATH=$source_dir/tests/acceptance:$source_dir/tests/conformance/tofu python3 -B "$source_dir/tests/bench/tofubench.py"
}

# Builds a Go program below tests/conformance: NAME FOLDER PACKAGE.
build_real() {
    [ "$cache_dir/bin/$1" -nt "$source_dir/tests/conformance/$2/go.sum" ] && return
    say "Building $1"
    (cd "$source_dir/tests/conformance/$2" && CGO_ENABLED=0 GOTOOLCHAIN=auto go build -o "$cache_dir/bin/$1" "$3") >&2 ||
        say "$1 could not be built; its test is skipped"
}

# The newest release that the reference system's Go can build.
sops_version=v3.12.2
age_kit_version=v0.0.0-20260829155415-4448f2097b2d

# The implementation of age in JavaScript, behind the arguments of `age`.
install_age_for_the_web() {
    local folder=$cache_dir/age-for-the-web
    command -v npm >/dev/null || # 360 small packages, for this alone
        { apt-get -qq update && DEBIAN_FRONTEND=noninteractive apt-get -qq install -y --no-install-recommends nodejs npm; } >/dev/null 2>&1 || true
    mkdir -p "$folder"
    cp "$source_dir"/tests/conformance/age/{package.json,package-lock.json,age.mjs} "$folder"
    if (cd "$folder" && npm ci --silent) >&2; then
        export CASTELLO_AGE_FOR_THE_WEB=$folder/age.mjs
    else
        say "age-encryption could not be installed, which takes npm; its test is skipped"
    fi
}

conformance_here() {
    build_here dev
    cd "$source_dir" || exit
    export PATH=$cache_dir/bin:$cache_dir/peers/bin:$cache_dir/tofu/bin:$PATH:$cache_dir/blog/bin CASTELLO_CONFORMANCE=1
    if [ "${1:-}" = blog ]; then
        ctest --preset dev -R '^tst_realblog$' "${@:2}"
        return
    fi
    mkdir -p "$cache_dir/bin"
    case ${1:-} in tofu | talos | flux) ;; *) install_moto ;; esac
    if [ "${1:-}" = aws ]; then
        CASTELLO_INTERLEAVINGS=10000 ctest --preset dev --parallel "$jobs" -R '^tst_(moto|motolife|awsrival)$' "${@:2}"
        return
    fi
    if [ "${1:-}" = tofu ]; then
        ctest --preset dev --parallel "$jobs" -R '^tst_(realtofu|tofulife|tofulocals|tofuvms)$' "${@:2}"
        return
    fi
    command -v sops >/dev/null || {
        say "Building sops $sops_version"
        GOBIN=$cache_dir/bin GOTOOLCHAIN=local go install "github.com/getsops/sops/v3/cmd/sops@$sops_version" >&2 ||
            say "sops could not be built; its tests are skipped"
    }
    build_real talos-validator talos/validator .
    if [ "${1:-}" = talos ]; then
        ctest --preset dev --parallel "$jobs" -R '^tst_(realtalos|talosctl|keytypes)$' "${@:2}"
        return
    fi
    local controller
    for controller in {source,kustomize,helm,notification,image-reflector,image-automation}-controller; do
        build_real "$controller" realflux/controllers "github.com/fluxcd/$controller"
    done
    if [ "${1:-}" = flux ]; then
        ctest --preset dev -R '^tst_real(flux|charts|removal)$' --verbose "${@:2}"
        return
    fi
    build_real kubelet-streams kubernetes/kubelet .
    # The whole kit of vectors for age; ../shared has most of them.
    CASTELLO_AGE_TESTKIT=$(cd /tmp && go mod download -json "c2sp.org/CCTV/age@$age_kit_version" | sed -n 's/^\t"Dir": "\(.*\)".*/\1/p') ||
        say "the vectors for age could not be fetched"
    install_age_for_the_web
    export CASTELLO_AGE_TESTKIT
    ctest --preset dev -L conformance "$@"
}
