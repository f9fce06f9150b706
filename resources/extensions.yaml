# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0

# Official Talos system extensions, without the prefix siderolabs/. Validation uses this list; the
# preflight asks the Image Factory. Source: the catalogue, module lists and service definitions of
# siderolabs/extensions. `charts` are storage drivers that usually need the extension.
# With `needsConfig`, the service has the dependency `configuration: true`.
amazon-ena: {}
amd-ucode: {}
amdgpu: {modules: [amdgpu]}
binfmt-misc: {modules: [binfmt_misc]}
bird2: {services: [bird2], needsConfig: true}
bnx2-bnx2x: {}
btrfs: {modules: [btrfs]}
chelsio-drivers: {}
chelsio-firmware: {}
cloudflared: {services: [cloudflared], needsConfig: true}
crun: {}
ctr: {}
drbd: {modules: [drbd, drbd_transport_tcp], charts: [piraeus, linstor-cluster]}
dvb-cx23885: {}
dvb-m88ds3103: {}
ecr-credential-provider: {}
fuse3: {}
gasket-driver: {modules: [gasket, apex]}
glibc: {}
gpio-pinctrl: {}
gvisor: {}
gvisor-debug: {}
hailort: {}
harbor-credential-provider: {}
hyperv-guest-agent: {}
i915: {modules: [i915]}
intel-ice-firmware: {}
intel-npu: {modules: [intel_vpu]}
intel-ucode: {}
iscsi-tools: {services: [iscsid], charts: [democratic-csi, synology-csi, csi-driver-iscsi]}
joydev: {}
kata-containers: {}
kata-containers-snp: {}
lldpd: {services: [lldpd], needsConfig: true}
mdadm: {}
mei: {}
mellanox-mstflint: {}
metal-agent: {}
multipath-tools: {services: [multipathd], needsConfig: true}
nebula: {services: [nebula], needsConfig: true}
netbird: {services: [netbird], needsConfig: true}
newt: {services: [newt], needsConfig: true}
nfs-utils: {}
nfsd: {modules: [nfsd]}
nfsrahead: {}
nonfree-kmod-nvidia-lts: {modules: [nvidia, nvidia_uvm, nvidia_drm, nvidia_modeset]}
nonfree-kmod-nvidia-production: {modules: [nvidia, nvidia_uvm, nvidia_drm, nvidia_modeset]}
nut-client: {services: [nut-client], needsConfig: true}
nvidia-container-toolkit-lts: {}
nvidia-container-toolkit-production: {}
nvidia-fabricmanager-lts: {}
nvidia-fabricmanager-production: {}
nvidia-gdrdrv-device: {}
nvidia-open-gpu-kernel-modules-lts: {modules: [nvidia, nvidia_uvm, nvidia_drm, nvidia_modeset]}
nvidia-open-gpu-kernel-modules-production: {modules: [nvidia, nvidia_uvm, nvidia_drm, nvidia_modeset]}
nvme-cli: {}
panfrost: {}
px-fuse: {}
qemu: {}
qemu-guest-agent: {}
qlogic-firmware: {}
realtek-firmware: {}
revpi-firmware: {}
rockchip-rknn: {}
soci-snapshotter: {services: [soci-snapshotter]}
spin: {}
stargz-snapshotter: {services: [stargz-snapshotter]}
tailscale: {services: [tailscale], needsConfig: true}
tenstorrent: {}
thunderbolt: {modules: [thunderbolt, thunderbolt_net]}
trident-iscsi-tools: {}
uhid: {}
uinput: {modules: [uinput]}
usb-audio-drivers: {}
usb-modem-drivers: {}
util-linux-tools: {}
v4l-uvc-drivers: {modules: [uvcvideo]}
vc4: {}
vmtoolsd-guest-agent: {}
wasmedge: {}
xdma-driver: {}
xe: {modules: [xe]}
xen-guest-agent: {}
youki: {}
zerotier: {services: [zerotier], needsConfig: true}
zfs: {modules: [zfs], services: [zfs-service], charts: [zfs-localpv]}
