import type { ContainerConfig } from './cri'

/** The Linux capabilities, in the order of their bit numbers. */
const allCapabilities = (
  'CHOWN DAC_OVERRIDE DAC_READ_SEARCH FOWNER FSETID KILL SETGID SETUID SETPCAP LINUX_IMMUTABLE ' +
  'NET_BIND_SERVICE NET_BROADCAST NET_ADMIN NET_RAW IPC_LOCK IPC_OWNER SYS_MODULE SYS_RAWIO ' +
  'SYS_CHROOT SYS_PTRACE SYS_PACCT SYS_ADMIN SYS_BOOT SYS_NICE SYS_RESOURCE SYS_TIME ' +
  'SYS_TTY_CONFIG MKNOD LEASE AUDIT_WRITE AUDIT_CONTROL SETFCAP MAC_OVERRIDE MAC_ADMIN SYSLOG ' +
  'WAKE_ALARM BLOCK_SUSPEND AUDIT_READ PERFMON BPF CHECKPOINT_RESTORE'
).split(' ')

/** containerd's default capabilities, for a container that adds and drops none. */
const defaultCapabilities = (
  'CHOWN DAC_OVERRIDE FSETID FOWNER MKNOD NET_RAW SETGID SETUID SETFCAP SETPCAP NET_BIND_SERVICE ' +
  'SYS_CHROOT KILL AUDIT_WRITE'
).split(' ')

/**
 * Returns the capabilities of root in a container as a bit mask, like `CapEff` in `/proc/1/status`.
 */
export function capabilitiesOf({ privileged, capabilities }: ContainerConfig): number {
  const { add = [], drop = [] } = capabilities ?? {}
  const normalize = (name: string) => name.toUpperCase().replace(/^CAP_/, '')
  const dropped = drop.map(normalize)
  const granted = new Set(dropped.includes('ALL') ? [] : defaultCapabilities)
  for (const name of dropped) granted.delete(name)
  for (const name of add.map(normalize)) {
    for (const item of name === 'ALL' ? allCapabilities : [name]) granted.add(item)
  }
  // The mask has more than 32 bits, so JavaScript's bitwise operators can't build it.
  return allCapabilities.reduce(
    (sum, name, number) => (privileged || granted.has(name) ? sum + 2 ** number : sum),
    0,
  )
}

/** Whether root in a container has one of the default capabilities. */
export function hasCapability(config: ContainerConfig, name: 'CHOWN' | 'DAC_OVERRIDE'): boolean {
  if (!config.capabilities) return true
  return Math.floor(capabilitiesOf(config) / 2 ** allCapabilities.indexOf(name)) % 2 === 1
}
