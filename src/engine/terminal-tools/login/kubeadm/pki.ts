// Creates and renews the certificates in /etc/kubernetes: cmd/kubeadm/app/phases/certs, and its
// `renewal.Manager`.
import type { Certificate, KeyPair } from '../../../api/pki/certificate'
import { altNamesFor } from '../../../api/pki/extensions'
import { loadCertificates, loadKeyPair } from '../../../api/pki/files'
import {
  type AuthorityName,
  type CertificateHost,
  createAuthority,
  type IssueOptions,
  issueKeyPair,
  issueKubeconfig,
  type KubeadmCertificate,
  type KubeadmKubeconfig,
  kubeadmAuthorities,
  kubeadmCertificates,
  kubeadmKubeconfigs,
} from '../../../api/pki/kubeadm'
import { EmbeddedKubeconfig, loadKubeconfig } from '../../../api/pki/kubeconfig'
import { generateKey, PublicKeyFile } from '../../../api/pki/private-key'
import type { Task } from '../../../sim/task'
import { lazyReader } from '../../../userland/files/lazy-file'
import { CliFailure } from '../../cobra/failure'
import { type KubeadmCall, kubernetesDirectory, writeFile } from './call'
import { type ClusterConfiguration, settingsOf } from './cluster-configuration'
import { certificateHost } from './networking'

/** A certificate that kubeadm renews: a .crt file, or the client certificate in a kubeconfig. */
export interface ManagedCertificate {
  readonly name: string
  readonly authority: AuthorityName
  /** The path below /etc/kubernetes, without `.crt`. Undefined for a kubeconfig. */
  readonly file?: string
}

/** The certificates of a control plane node, sorted by name. */
export const managedCertificates = ({
  hasExternalEtcd,
}: ClusterConfiguration): readonly ManagedCertificate[] =>
  [
    ...kubeadmCertificates.filter(({ authority }) => !hasExternalEtcd || authority !== 'etcd-ca'),
    ...kubeadmKubeconfigs.map(({ name }) => ({ name, authority: 'ca' as const })),
  ].sort((a, b) => (a.name < b.name ? -1 : 1))

const pathOf = (file: string): string => `${kubernetesDirectory}/${file}`
const open = ({ process }: KubeadmCall, file: string) => lazyReader(process.files)(pathOf(file))

export const authorityFile = (name: AuthorityName): string =>
  kubeadmAuthorities.find((authority) => authority.name === name)?.file ?? ''

/** Reads the first certificate of a .crt file. Undefined if it is missing or invalid. */
export const readCertificate = (call: KubeadmCall, file: string): Certificate | undefined =>
  loadCertificates(open(call, `${file}.crt`))[0]

function readKubeconfig({ process }: KubeadmCall, name: string) {
  const fields = loadKubeconfig(pathOf(name), lazyReader(process.files))
  return typeof fields === 'string' ? undefined : fields
}

/** Undefined if the certificate's file is missing or invalid. */
export const readManaged = (call: KubeadmCall, { name, file }: ManagedCertificate) =>
  file ? readCertificate(call, file) : readKubeconfig(call, name)?.keyPair?.certificate

/** Whether a CA's key is kept elsewhere, so that kubeadm can't renew its certificates. */
export const isExternal = (call: KubeadmCall, authority: AuthorityName): boolean =>
  readCertificate(call, authorityFile(authority)) !== undefined &&
  open(call, `${authorityFile(authority)}.key`) === undefined

export function readKeyPair(call: KubeadmCall, file: string): KeyPair {
  const missing = [`${file}.crt`, `${file}.key`].find((name) => open(call, name) === undefined)
  const keyPair = missing
    ? `open ${pathOf(missing)}: no such file or directory`
    : loadKeyPair(open(call, `${file}.crt`), open(call, `${file}.key`))
  if (typeof keyPair !== 'string') return keyPair
  throw new CliFailure(`couldn't load the certificate ${pathOf(file)}.crt: ${keyPair}`)
}

export const hostOf = (
  call: KubeadmCall,
  configuration: ClusterConfiguration,
): CertificateHost => ({
  ...certificateHost(call.host.machine, settingsOf(call, configuration)),
  clusterName: configuration.clusterName,
})

export function issueOptions(
  call: KubeadmCall,
  configuration: ClusterConfiguration,
  { name, authority }: ManagedCertificate,
): IssueOptions {
  return {
    ca: readKeyPair(call, authorityFile(authority)),
    now: call.process.computer.now(),
    machine: `${call.host.machine.name}/${name}`,
    validity: configuration.certificateValidity,
  }
}

function writeKeyPair(call: KubeadmCall, file: string, { certificate, key }: KeyPair): void {
  writeFile(call, pathOf(`${file}.key`), key.pem)
  writeFile(call, pathOf(`${file}.crt`), certificate.pem)
}

/**
 * Replaces a certificate and its key. The subject and the names are those of the old certificate,
 * not of the configuration. Returns false if there is no old certificate.
 */
export function renew(
  call: KubeadmCall,
  configuration: ClusterConfiguration,
  managed: ManagedCertificate,
): boolean {
  const old = readManaged(call, managed)
  if (!old) return false
  const options = issueOptions(call, configuration, managed)
  const keyPair = issueKeyPair(old, options)
  const fields = managed.file ? undefined : readKubeconfig(call, managed.name)
  if (fields) {
    const kubeconfig = new EmbeddedKubeconfig({
      ...fields,
      roots: [options.ca.certificate],
      keyPair,
    })
    writeFile(call, pathOf(managed.name), kubeconfig.toString())
  } else writeKeyPair(call, managed.file ?? '', keyPair)
  return true
}

const randomKey = ({ process }: KubeadmCall) =>
  generateKey((bound) => process.computer.random(bound))

/** Creates a CA with a new key, unless its certificate exists. */
export function* ensureAuthority(call: KubeadmCall, name: AuthorityName): Task<void> {
  const { process } = call
  const file = authorityFile(name)
  const label = file.replace('pki/', '')
  if (readCertificate(call, file)) {
    const kind = isExternal(call, name) ? 'keyless certificate' : 'certificate'
    return yield* process.print(`[certs] Using existing ${label} ${kind} authority\n`)
  }
  writeKeyPair(call, file, createAuthority(name, process.computer.now(), randomKey(call)))
  yield* process.print(`[certs] Generating "${label}" certificate and key\n`)
}

export function* ensureServiceAccountKey(call: KubeadmCall): Task<void> {
  const { process } = call
  if (open(call, 'pki/sa.key')) return yield* process.print('[certs] Using the existing "sa" key\n')
  const key = randomKey(call)
  writeFile(call, pathOf('pki/sa.key'), key.pem)
  writeFile(call, pathOf('pki/sa.pub'), new PublicKeyFile(key).toString())
  yield* process.print('[certs] Generating "sa" key and public key\n')
}

/** Creates a certificate and its key, unless they exist. kubeadm's phase `certs`. */
export function* ensureCertificate(
  call: KubeadmCall,
  configuration: ClusterConfiguration,
  entry: KubeadmCertificate,
): Task<void> {
  const { process } = call
  const label = entry.file.replace('pki/', '')
  if (readCertificate(call, entry.file) && open(call, `${entry.file}.key`) !== undefined) {
    yield* process.print(`[certs] Using existing ${label} certificate and key on disk\n`)
    return
  }
  const template = entry.template(hostOf(call, configuration))
  const { dnsNames = [], ipAddresses = [] } = template
  const extraNames = entry.name === 'apiserver' ? configuration.certSANs : []
  const names = altNamesFor([...new Set([...dnsNames, ...ipAddresses, ...extraNames])])
  const keyPair = issueKeyPair(
    { ...template, ...names, dnsNames: names.dnsNames?.toSorted() ?? [] },
    issueOptions(call, configuration, entry),
  )
  writeKeyPair(call, entry.file, keyPair)
  yield* process.print(`[certs] Generating "${label}" certificate and key\n`)
  const { certificate } = keyPair
  if (certificate.dnsNames.length === 0) return
  yield* process.print(
    `[certs] ${label} serving cert is signed for DNS names [${certificate.dnsNames.join(' ')}] and IPs [${certificate.ipAddresses.join(' ')}]\n`,
  )
}

/** Creates a kubeconfig, unless it exists. kubeadm's phase `kubeconfig`. */
export function* ensureKubeconfig(
  call: KubeadmCall,
  configuration: ClusterConfiguration,
  entry: KubeadmKubeconfig,
): Task<void> {
  const path = pathOf(entry.name)
  if (call.process.files.exists(path)) {
    const [ca, roots] = [readCertificate(call, 'pki/ca'), readKubeconfig(call, entry.name)?.roots]
    if (roots && !roots.some(({ pem }) => pem === ca?.pem)) {
      throw new CliFailure(
        `a kubeconfig file "${path}" exists but does not contain a trusted CA in its current context's cluster. Total CA certificates found: ${roots.length}`,
      )
    }
    yield* call.process.print(`[kubeconfig] Using existing kubeconfig file: "${path}"\n`)
    return
  }
  const options = issueOptions(call, configuration, { name: entry.name, authority: 'ca' })
  writeFile(call, path, issueKubeconfig(entry, hostOf(call, configuration), options).toString())
  yield* call.process.print(`[kubeconfig] Writing "${entry.name}" kubeconfig file\n`)
}
