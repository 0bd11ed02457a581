// Validates the input of `kubeadm init` and `join`: cmd/kubeadm/app/apis/kubeadm/validation.

import { aggregateMessages } from '../../../../api/machinery/field'
import { isSimulatedRelease } from '../../../../api/machinery/releases'
import { formatAddressRange, isInRange, parseRange } from '../../../../api/networking/address-range'
import type { Task } from '../../../../sim/task'
import { refusedGap } from '../../../../std/gap'
import { CliFailure } from '../../../cobra/failure'
import { type KubeadmCall, warn } from '../call'
import type { ClusterConfiguration } from '../cluster-configuration'
import { kubeadmApiVersion } from '../configuration-file'

const flagWithConfig =
  /^(config|ignore-preflight-errors|kubeconfig|node-name|upload-certs|v|skip-.*)$/
const subnetFields = ['serviceSubnet', 'podSubnet'] as const
type SubnetField = (typeof subnetFields)[number]
const addressesMin = { serviceSubnet: 10, podSubnet: 14 }
const serviceBitsMax = 20
const nodeMaskDifferenceMax = 16

export function* validateDocuments(call: KubeadmCall, command: 'init' | 'join'): Task<void> {
  const mixed = call.flags.names.filter((flag) => !flagWithConfig.test(flag))
  if (mixed.length > 0) {
    throw new CliFailure(`can not mix '--config' with arguments [${mixed.sort().join(' ')}]`)
  }
  const isJoin = command === 'join'
  const kinds = isJoin ? ['JoinConfiguration'] : ['InitConfiguration', 'ClusterConfiguration']
  if (!kinds.some((kind) => call.documents.has(kind))) {
    throw new CliFailure(
      isJoin
        ? 'no JoinConfiguration found in the supplied config'
        : 'no InitConfiguration or ClusterConfiguration kind was found in the YAML file',
    )
  }
  for (const [kind, document] of call.documents) {
    const { apiVersion = kubeadmApiVersion } = document
    if (!isJoin && /^Kube(let|Proxy)Configuration$/.test(kind)) continue
    const spec = `API spec: "${apiVersion}" (kind: "${kind}"). Please use ${kubeadmApiVersion}`
    if (!kinds.includes(kind)) {
      yield* warn(
        call,
        isJoin ? 'joinconfiguration.go:112' : 'initconfiguration.go:361',
        `[config] WARNING: Ignored configuration document with GroupVersionKind ${apiVersion}, Kind=${kind}`,
      )
    } else if (apiVersion === 'kubeadm.k8s.io/v1beta3') {
      yield* warn(call, 'common.go:100', `your configuration file uses a deprecated ${spec}`)
    } else if (apiVersion !== kubeadmApiVersion) {
      throw new CliFailure(`your configuration file uses an old ${spec}`)
    }
  }
}

/** Returns the errors of a list of CIDRs: `ValidateNetworking`. */
function subnetErrors(configuration: ClusterConfiguration, field: SubnetField): string[] {
  const text = configuration[field]
  if (text === '') return []
  const invalid = (value: string, reason: string) =>
    `networking.${field}: Invalid value: "${value}": ${reason}`
  const ranges = text.split(',').map(parseRange)
  if (!ranges.every((range) => range !== undefined)) return [invalid(text, "couldn't parse subnet")]
  const errors: string[] = []
  if (new Set(ranges.map(({ size }) => typeof size)).size < ranges.length) {
    const expected = 'one (IPv4 or IPv6) CIDR or two CIDRs from each family'
    errors.push(invalid(text, `expected ${expected} for dual-stack networking`))
  }
  for (const range of ranges) {
    const cidr = formatAddressRange(range)
    if (range.size < addressesMin[field]) {
      const reason = `is too small, the minimum is ${addressesMin[field]}`
      errors.push(invalid(cidr, `subnet with ${range.size} address(es) ${reason}`))
    }
    const reason =
      field === 'podSubnet' ? podMaskError(configuration, cidr) : serviceMaskError(cidr)
    if (reason) errors.push(invalid(cidr, reason))
  }
  return errors
}

const maskOf = (cidr: string): number => Number(cidr.split('/')[1])

function serviceMaskError(cidr: string): string | undefined {
  const bits = cidr.includes(':') ? 128 : 32
  if (bits - maskOf(cidr) <= serviceBitsMax) return undefined
  return `specified service subnet is too large; for ${bits}-bit addresses, the mask must be >= ${bits - serviceBitsMax}`
}

function podMaskError({ extraArgs }: ClusterConfiguration, cidr: string): string | undefined {
  const flag = (name: string) =>
    extraArgs['kube-controller-manager']?.findLast((argument) => argument.name === name)?.value
  if (flag('allocate-node-cidrs') === 'false') return undefined
  const [family, defaultMask] = cidr.includes(':') ? ['ipv6', 64] : ['ipv4', 24]
  const [mask, nodeMask] = [
    maskOf(cidr),
    Number(flag(`node-cidr-mask-size-${family}`) || defaultMask),
  ]
  if (mask > nodeMask) {
    return `the size of pod subnet with mask ${mask} is smaller than the size of node subnet with mask ${nodeMask}`
  }
  return nodeMask - mask > nodeMaskDifferenceMax
    ? `pod subnet mask (${mask}) and node-mask (${nodeMask}) difference is greater than ${nodeMaskDifferenceMax}`
    : undefined
}

export function* validateCluster(
  { host, process }: KubeadmCall,
  configuration: ClusterConfiguration,
): Task<void> {
  const { kubernetesVersion, controlPlaneEndpoint: endpoint } = configuration
  if (!isSimulatedRelease(kubernetesVersion)) {
    throw new CliFailure(
      refusedGap(
        'package',
        `Kubernetes ${kubernetesVersion}`,
        `Kubarium doesn't simulate the Kubernetes version "${kubernetesVersion}"; use ${host.build.gitVersion}`,
      ),
    )
  }
  if (endpoint && !/^[a-z\d.-]+:6443$/.test(endpoint)) {
    throw new CliFailure(
      refusedGap(
        'field',
        'controlPlaneEndpoint',
        `controlPlaneEndpoint: Invalid value: "${endpoint}": Kubarium needs an IPv4 address or a DNS name, and the port 6443`,
      ),
    )
  }
  const errors = subnetFields.flatMap((field) => subnetErrors(configuration, field))
  if (errors.length > 0) {
    throw new CliFailure(aggregateMessages(errors))
  }
  for (const field of subnetFields) {
    for (const cidr of configuration[field].split(',')) {
      const range = parseRange(cidr)
      if (!range || !isInRange(range, host.machine.ip)) continue
      yield* process.reportError(
        `Kubarium's machines have addresses in ${cidr} too, so some of the cluster's addresses can collide with theirs`,
      )
    }
  }
}
