// A node's CNI configuration and plugins, as containerd's go-cni finds them.

import { ignoredOptions } from '../../../api/machinery/not-simulated'
import { reportNotice } from '../../../sim/notices'
import type { ProcessEnv } from '../../../sim/process'
import { millis } from '../../../sim/time'
import { whileRunning } from '../../../sim/while-running'
import { textOf } from '../../../std/bytes'
import { memoize } from '../../../std/memoize'
import type { FileList } from '../../../userland/files/build'
import { machineFilesIfUsed, nextChange } from '../../../userland/files/machine-files'
import { executeAccess, root } from '../../../userland/files/user'
import { programsIn } from '../../../userland/images/bases/base'
import { linuxKernel, settingKey } from '../../../userland/linux/kernel'
import { forwardingSysctls } from '../../../userland/linux/sysctls'
import type { PodPort } from '../../../userland/net/pod-port'
import type { SandboxConfig } from '../cri'
import type { PodNetworkPlugin } from './pod-network'

const configDirectory = '/etc/cni/net.d'
const binDirectory = '/opt/cni/bin'
const flannelSubnetFile = '/run/flannel/subnet.env'
const reloadDelay = millis(10)

interface Plugin {
  readonly type: string
  readonly isGateway?: boolean
  readonly ipam?: { readonly type?: string }
}

const installedPlugins = [
  {
    type: 'bridge',
    bridge: 'cni0',
    isGateway: true,
    capabilities: { ipRanges: true },
    ipam: { type: 'host-local', routes: [{ dst: '0.0.0.0/0' }] },
  },
  { type: 'portmap', capabilities: { portMappings: true } },
]

export function cniFiles(): FileList {
  const list = { cniVersion: '1.0.0', name: 'pods', plugins: installedPlugins }
  return {
    [`${configDirectory}/10-bridge.conflist`]: `${JSON.stringify(list, undefined, 2)}\n`,
    ...programsIn(binDirectory, 'bandwidth bridge firewall host-local loopback portmap ptp tuning'),
  }
}

/** Returns the plugins of the first configuration file by name, or an error. */
export function loadPlugins(env: ProcessEnv): readonly Plugin[] | string {
  const files = machineFilesIfUsed(env)?.for(root)
  if (!files) return installedPlugins
  const names = files.list(configDirectory)
  const name = names.ok && names.value.find((each) => /\.(conf|conflist|json)$/.test(each))
  if (!name) return `no network config found in ${configDirectory}: cni plugin not initialized`
  const path = `${configDirectory}/${name}`
  const read = files.read(path)
  const isList = name.endsWith('.conflist')
  const plugins = (isList ? parseListFile : parsePluginFile)(read.ok ? read.value : '')
  if (typeof plugins !== 'string') return plugins
  return `failed to load CNI config ${isList ? 'list ' : ''}file ${path}: ${plugins}: invalid cni config`
}

// The kubelet asks for the runtime's status every 10 s, and the file rarely changes.
const parseListFile = memoize((bytes) => parsePlugins(textOf(bytes).trim(), true))
const parsePluginFile = memoize((bytes) => parsePlugins(textOf(bytes).trim(), false))

function parsePlugins(text: string, isList: boolean): readonly Plugin[] | string {
  let config: { readonly name?: unknown; readonly plugins?: unknown } | null
  try {
    config = JSON.parse(text)
  } catch {
    return 'invalid JSON'
  }
  if (isList && typeof config?.name !== 'string') return 'no name'
  const plugins = isList ? config?.plugins : [config]
  if (!Array.isArray(plugins) || plugins.length === 0) return 'no plugins in list'
  return plugins.every((plugin) => typeof plugin?.type === 'string') ? plugins : "missing 'type'"
}

/** Returns the error of the first plugin whose program can't run, or undefined. */
function validatePrograms(env: ProcessEnv, plugins: readonly Plugin[]): string | undefined {
  const files = machineFilesIfUsed(env)?.for(root)
  if (!files) return undefined
  for (const { type, ipam } of [{ type: 'loopback' }, ...plugins]) {
    for (const name of typeof ipam?.type === 'string' ? [type, ipam.type] : [type]) {
      const path = `${binDirectory}/${name}`
      if (files.canAccess(path, executeAccess)) continue
      const reason = files.exists(path)
        ? `netplugin failed with no error message: fork/exec ${path}: permission denied`
        : `failed to find plugin "${name}" in path [${binDirectory}]`
      return `plugin type="${type}" failed (add): ${reason}`
    }
    if (type === 'flannel' && !files.exists(flannelSubnetFile)) {
      return `plugin type="flannel" failed (add): failed to load flannel 'subnet.env' file: open ${flannelSubnetFile}: no such file or directory. Check the flannel pod log for this node.`
    }
  }
  return undefined
}

/** Connects a sandbox, like CNI's `ADD`. Returns its addresses, or an error. */
export function setUpPodNetwork(
  env: ProcessEnv,
  network: PodNetworkPlugin,
  { id, port, config }: { id: string; port: PodPort; config: SandboxConfig },
): readonly [ip: string, secondIp?: string] | string {
  if (config.hostNetwork) return network.attach(id, port, config) ?? ''
  const plugins = loadPlugins(env)
  if (!network.ready || typeof plugins === 'string') return 'cni plugin not initialized'
  const error = validatePrograms(env, plugins)
  if (error) return error
  const mapsPorts = plugins.some(({ type }) => type === 'portmap')
  const isFlannel = plugins[0]?.type === 'flannel'
  const hostPorts = mapsPorts ? config.hostPorts : []
  const addresses = network.attach(id, port, {
    hostNetwork: false,
    hostPorts,
    ignoresPolicies: isFlannel,
  })
  // `bridge` turns forwarding on for each IP family in which it is the pod's gateway.
  if (addresses && (isFlannel || plugins.some(({ isGateway }) => isGateway))) {
    linuxKernel(env).setSysctl(forwardingSysctls.ipv4, '1')
    if (addresses[1]) linuxKernel(env).setSysctl(forwardingSysctls.ipv6, '1')
  }
  const full = `failed to allocate for range 0: no IP addresses available in range set: ${network.rangeSet}`
  return addresses ?? `plugin type="${plugins[0]?.type}" failed (add): ${full}`
}

/** Logs the problems of the configuration after each change, and records the change's cause. */
export function watchCniFiles(env: ProcessEnv): void {
  const onChange = (directory: string, action: () => void) =>
    nextChange(env, directory).addWaiter(whileRunning(env, action))
  const watch = (directory: string): void =>
    onChange(directory, () => {
      env.causes.addKey(settingKey(env.self.machine, 'cni'), env.causes.current)
      const reload = () => {
        if (configDirectory.startsWith(directory)) logProblems(env)
        watch(directory)
      }
      env.clock.after(reloadDelay, reload, 'cni.reload')
    })
  if (machineFilesIfUsed(env)) {
    logProblems(env)
    for (const directory of ['/etc/cni', '/opt/cni']) watch(directory)
  } else onChange('/', () => watchCniFiles(env))
}

function logProblems(env: ProcessEnv): void {
  const plugins = loadPlugins(env)
  if (typeof plugins === 'string') {
    env.note(
      'program.output',
      `level=error error="cni config load failed: ${plugins}: failed to load cni config"`,
    )
  } else if (
    plugins[0]?.type !== 'flannel' &&
    JSON.stringify(plugins) !== JSON.stringify(installedPlugins)
  ) {
    const gap = ignoredOptions(["a change to a CNI plugin's options"], undefined, 'field')
    reportNotice(env, gap, (notice) => `level=warning msg="${notice}"`)
  }
}
