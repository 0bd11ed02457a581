// The kubelet's certificates: client-go's `certificate.Manager`, as
// `NewKubeletClientCertificateManager` and `NewKubeletServerCertificateManager` set it up.

import type { CertificateSigningRequest } from '../../api/generated/certificates-v1'
import { formatTime } from '../../api/machinery/time'
import { type Certificate, type KeyPair, parseCertificate } from '../../api/pki/certificate'
import { createCertificateRequest } from '../../api/pki/certificate-request'
import { loadCertificates } from '../../api/pki/files'
import {
  KeyPairFile,
  keyPairFileName,
  kubeletKubeconfigPath,
  kubeletPkiDirectory,
  RotatingKubeconfig,
  SelfSignedChain,
  servingCertificatePath,
  servingKeyPath,
} from '../../api/pki/kubelet-files'
import { subjectFor } from '../../api/pki/name'
import { generateKey } from '../../api/pki/private-key'
import { CERTIFICATESIGNINGREQUESTS } from '../../api/resources'
import { ApiClient, type ClientOptions } from '../../client/api-client'
import type { ProcessEnv } from '../../sim/process'
import { hash32 } from '../../sim/random'
import { Future, type Task, wait } from '../../sim/task'
import { type Micros, millis, minutes, seconds } from '../../sim/time'
import { decodeBase64, encodeBase64 } from '../../std/base64'
import { goQuote } from '../../std/go-text'
import { lazyReader } from '../../userland/files/lazy-file'
import { machineFiles, machineFilesIfUsed } from '../../userland/files/machine-files'
import { makePath } from '../../userland/files/make-path'
import { root } from '../../userland/files/user'
import { type KubeletOptions, nodeAddresses } from './options'

const signers = {
  client: 'kubernetes.io/kube-apiserver-client-kubelet',
  server: 'kubernetes.io/kubelet-serving',
}

type Role = keyof typeof signers

const currentPath = (role: Role) => `${kubeletPkiDirectory}/kubelet-${role}-current.pem`

const anonymous = { user: 'system:anonymous', groups: ['system:unauthenticated'] }
/** How long the kubelet waits for a certificate before it sends a new request. */
const signingTimeout = minutes(15)
const retryDelayMin = seconds(2)
const retryDelayMax = seconds(32)
const pollIntervalMax = seconds(2)
/** How long the kubelet runs with an expired certificate before it exits. */
const expiredExitDelay = minutes(5)

/** The time at which a certificate is replaced: after 70 to 90 percent of its lifetime. */
function rotationDeadline({ notBefore, notAfter, commonName }: Certificate): Micros {
  const percent = 70 + (hash32(`${commonName}/${notAfter}`) % 21)
  return notBefore + Math.floor((notAfter - notBefore) / 100) * percent
}

/** Gets the kubelet's first certificate with a bootstrap token, and replaces it before it expires. */
export class CertificateManager {
  /** Resolves when the kubelet has credentials for the API server. */
  readonly ready = new Future<void>()
  readonly #env: ProcessEnv
  readonly #options: KubeletOptions
  /** The options of the long-lived clients, in which a rotation replaces the certificate. */
  readonly #clients: { certificate?: Certificate | undefined }[] = []
  /** The current client certificate. Undefined until the TLS bootstrap is complete. */
  certificate: Certificate | undefined
  /** The certificate that `serverTLSBootstrap` requests. Undefined until one is issued. */
  serving: Certificate | undefined
  readonly #selfSigned: SelfSignedChain

  constructor(env: ProcessEnv, options: KubeletOptions) {
    this.#env = env
    this.#options = options
    this.#selfSigned = new SelfSignedChain(options.nodeName, env.clock.wall())
    this.certificate = options.kubeconfig?.keyPair?.certificate
    if (this.certificate || !options.kubeconfig) this.ready.resolve()
  }

  /** The certificate in kubelet.crt, which the kubelet serves without `serverTLSBootstrap`. */
  get defaultServing(): Certificate {
    const file = this.#options.servingFile
    if (file instanceof SelfSignedChain) return file.leaf().certificate
    return loadCertificates(file)[0] ?? this.#selfSigned.leaf().certificate
  }

  /** Creates an API client that always presents the current certificate. */
  createClient(env: ProcessEnv, more?: Partial<ClientOptions>): ApiClient {
    const options = this.#clientOptions(more)
    this.#clients.push(options)
    return new ApiClient(env, options)
  }

  #clientOptions(more?: Partial<ClientOptions>): ClientOptions {
    const { server, nodeName, kubeconfig, version } = this.#options
    const node = {
      user: `system:node:${nodeName}`,
      groups: ['system:nodes', 'system:authenticated'],
    }
    return {
      server,
      identity: kubeconfig ? anonymous : node,
      trust: kubeconfig && { roots: kubeconfig.roots, host: server.replace(/:\d+$/, '') },
      userAgent: `kubelet/${version} (linux/amd64)`,
      ...more,
      certificate: this.certificate,
    }
  }

  start(): void {
    const { kubeconfig, configuration } = this.#options
    if (configuration.serverTLSBootstrap) this.ready.onDone(() => this.#startServing())
    if (!kubeconfig) return
    if (!configuration.serverTLSBootstrap && !this.#options.servingFile) {
      const files = machineFiles(this.#env).for(root)
      makePath(files, kubeletPkiDirectory)
      files.write(servingCertificatePath, this.#selfSigned.toString(), 0o644)
      files.write(servingKeyPath, this.#selfSigned.keyFile.toString(), 0o600)
    }
    if (!this.certificate) this.#env.spawn(this.#rotate('client'))
    else if (configuration.rotateCertificates) {
      const isStored =
        machineFilesIfUsed(this.#env)?.for(root).exists(currentPath('client')) ?? true
      // `kubeadm init` embeds the first certificate in kubelet.conf.
      if (!isStored && kubeconfig.keyPair) this.#store('client', kubeconfig.keyPair)
      else this.#scheduleRotation('client', this.certificate)
    }
  }

  #startServing(): void {
    const env = this.#env
    const open = lazyReader(machineFiles(env).for(root))
    const stored = loadCertificates(open(currentPath('server')))
    this.serving = stored.find(({ notAfter }) => env.clock.wall() <= notAfter)
    if (this.serving) this.#scheduleRotation('server', this.serving)
    else {
      const { causes, self } = env
      const text = 'has no serving certificate, so logs and exec fail until its request is approved'
      const step = { actor: 'kubelet', machine: self.machine, verb: 'awaitCertificate', text }
      causes.within(causes.add(step), () => env.spawn(this.#rotate('server')))
    }
  }

  #scheduleRotation(role: Role, certificate: Certificate): void {
    const { clock } = this.#env
    const delay = Math.max(0, rotationDeadline(certificate) - clock.wall())
    clock.after(delay, () => this.#env.spawn(this.#rotate(role)), 'kubelet.rotate')
  }

  /** Requests certificates until the API server issues one, or the current one has long expired. */
  *#rotate(role: Role): Task<void> {
    const { clock } = this.#env
    for (let delay = retryDelayMin; ; delay = Math.min(delay * 2, retryDelayMax)) {
      const keyPair = yield* this.#requestCertificate(role)
      if (typeof keyPair !== 'string') return this.#store(role, keyPair)
      const message = `Failed while requesting a signed certificate from the control plane`
      this.#log(`E certificate_manager.go:596] "${message}" err=${goQuote(keyPair)}`)
      if (this.certificate && clock.wall() > this.certificate.notAfter + expiredExitDelay) {
        this.#log(
          'E transport.go:112] "Current client certificate is expired and the server is responsive, exiting"',
        )
        return this.#env.exit(1)
      }
      yield* wait(clock.sleep(delay, 'kubelet.rotate'))
    }
  }

  /** Creates a CertificateSigningRequest, and returns its certificate or an error message. */
  *#requestCertificate(role: Role): Task<KeyPair | string> {
    const env = this.#env
    const { nodeName, kubeconfig } = this.#options
    const token = () => (this.certificate ? undefined : kubeconfig?.token)
    const client = new ApiClient(env, this.#clientOptions({ token }))
    const key = generateKey((bound) => env.random.below(bound))
    const subject = subjectFor(`system:node:${nodeName}`, ['system:nodes'])
    const isClient = role === 'client'
    const names = isClient
      ? {}
      : { dnsNames: [nodeName], ipAddresses: nodeAddresses(this.#options) }
    const current = isClient ? this.certificate : this.serving
    env.causes.decide({ saw: `had ${current ? 'an aging' : 'no'} ${role} certificate` })
    let result = yield* client.create<CertificateSigningRequest>(CERTIFICATESIGNINGREQUESTS, {
      apiVersion: 'certificates.k8s.io/v1',
      kind: 'CertificateSigningRequest',
      metadata: { generateName: 'csr-' },
      spec: {
        request: encodeBase64(createCertificateRequest({ subject, ...names }, key)),
        signerName: signers[role],
        usages: ['digital signature', 'key encipherment', `${role} auth`],
      },
    })
    if (!result.ok) return `cannot create certificate signing request: ${result.error.message}`
    const { name } = result.value.metadata
    const deadline = env.clock.monotonic() + signingTimeout
    for (let delay = millis(100); env.clock.monotonic() < deadline;) {
      yield* wait(env.clock.sleep(delay, 'kubelet.rotate'))
      delay = Math.min(delay * 2, pollIntervalMax)
      result = yield* client.get(CERTIFICATESIGNINGREQUESTS, { name })
      if (!result.ok && result.error.code === 404) return `csr "${name}" was deleted`
      const { certificate = '', conditions = [] } = (result.ok && result.value.status) || {}
      const refusal = conditions.find(({ type }) => type === 'Denied' || type === 'Failed')
      if (refusal) {
        const outcome = refusal.type === 'Denied' ? 'is denied' : 'failed'
        return `certificate signing request ${outcome}, reason: ${refusal.reason}, message: ${refusal.message}`
      }
      const issued = parseCertificate(decodeBase64(certificate))
      if (issued?.matchesKey(key)) return { certificate: issued, key }
    }
    return 'timed out waiting for the condition'
  }

  #store(role: Role, keyPair: KeyPair): void {
    const { kubeconfig, configuration } = this.#options
    const files = machineFiles(this.#env).for(root)
    const path = `${kubeletPkiDirectory}/${keyPairFileName(formatTime(this.#env.clock.wall()), role)}`
    makePath(files, kubeletPkiDirectory)
    files.write(path, new KeyPairFile(keyPair).toString(), 0o600)
    files.remove(currentPath(role))
    files.makeSymlink(path, currentPath(role))
    if (role === 'server') {
      this.serving = keyPair.certificate
      this.#scheduleRotation(role, this.serving)
      return
    }
    if (kubeconfig && !this.certificate) {
      files.write(kubeletKubeconfigPath, new RotatingKubeconfig(kubeconfig).toString(), 0o600)
    }
    this.certificate = keyPair.certificate
    for (const options of this.#clients) options.certificate = keyPair.certificate
    const expiration = formatTime(keyPair.certificate.notAfter)
    this.#log(
      `I certificate_manager.go:715] "Certificate rotation deadline determined" expiration="${expiration}"`,
    )
    if (!this.ready.done) this.ready.resolve()
    if (configuration.rotateCertificates) this.#scheduleRotation(role, keyPair.certificate)
  }

  #log(line: string): void {
    this.#env.note('program.output', line)
  }
}
