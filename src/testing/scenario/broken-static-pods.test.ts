// Each static pod of the control plane is broken in ordinary ways, and repaired, on one master and on three.

import { beforeAll, describe, expect, it } from 'vitest'
import { entryOf, machineId } from '#engine/lab/diagnosis/diagnosis'
import { longText, problemsOf } from '#engine/lab/diagnosis/text'
import { minutes, seconds } from '#engine/sim/time'
import { sampleOf } from '../../tools/test-run/landing'
import { workstationAt } from '../workstation/workstation'
import { type Scenario, scenario } from './scenario'

/** `edit` is a script for sed. Undefined moves the manifest away. */
type Mistake = readonly [what: string, edit: string | undefined, reason: RegExp]

const manifests = '/etc/kubernetes/manifests'

const common: readonly Mistake[] = [
  ['a wrong image tag', 's/image: .*/&9x/', /failed to pull .*9x.*not found/],
  ['a misspelt command', '/- command:/{n;s/$/x/}', /x": executable file not found/],
  ['invalid YAML', 's/^  hostNetwork/ hostNetwork/', /rejects .*\.yaml with “yaml: line \d+/],
  ['a misspelt kind', 's/^kind: Pod/kind: Pdo/', /rejects .*\.yaml with .*Pdo/],
  ['a misspelt field', 's/ image:/ imgae:/', /rejects .*image: Required value/],
  [
    'a mount without a volume',
    's/^    name: .*cert.*/&x/; s/^    name: kubeconfig/&x/',
    /volumeMounts.*Not found/,
  ],
  [
    'a missing hostPath',
    's/OrCreate//; s,^      path: /\\(etc\\|var\\).*,&x,',
    /hostPath type check failed/,
  ],
  ['a moved manifest', undefined, /manifest isn't in \/etc\/kubernetes\/manifests/],
]

const ofClients: readonly Mistake[] = [
  ['a misspelt flag', 's/--leader-elect=/--leader-elct=/', /unknown flag: --leader-elct/],
  ['a bad value', 's/--leader-elect=true/--leader-elect=yes/', /invalid argument "yes"/],
  ['a wrong kubeconfig', 's/--kubeconfig=.*/&x/', /\.confx: no such file/],
  ['no kubeconfig', '/--kubeconfig=/d', /no configuration has been provided/],
  ['a wrong mount path', 's/mountPath: .*conf$/&x/', /\.conf: no such file/],
  ['a wrong port', 's/--bind-address=.*/--secure-port=10300/', /Startup probe failed.*refused/],
]

const components: { readonly [name: string]: { title: string; mistakes: readonly Mistake[] } } = {
  etcd: {
    title: 'etcd',
    mistakes: [
      ['a misspelt flag', 's/--data-dir/--date-dir/', /not defined: -date-dir/],
      ['a bad value', 's/--snapshot-count=.*/--snapshot-count=many/', /invalid value "many"/],
      ['a wrong certificate', 's/--cert-file=.*/&x/', /server\.crtx: no such file/],
      ['no key', '/--key-file/d', /KeyFile and CertFile must both be present/],
      ['no key pair', '/--key-file/d; /--cert-file/d', /must be provided for client url/],
      ['a wrong hostPath', 's,  path: /etc/kubernetes/pki/etcd,&x,', /server\.crt: no such file/],
      ['a wrong port', '/metrics-urls/s/2381/2382/', /Startup probe failed.*refused/],
    ],
  },
  'kube-apiserver': {
    title: 'the api server',
    mistakes: [
      ['a misspelt flag', 's/--allow-priv/--alow-priv/', /unknown flag: --alow-privileged/],
      ['a bad value', 's/Node,RBAC/Node,RBCA/', /RBCA/],
      ['a wrong certificate', 's/--tls-cert-file=.*/&x/', /apiserver\.crtx: no such file/],
      ['a wrong hostPath', 's,  path: /etc/kubernetes/pki,&x,', /ca\.crt: no such file/],
      ['a wrong port', 's/--secure-port=6443/--secure-port=6444/', /Startup probe failed.*refused/],
      ["etcd's wrong port", 's/:2379/:2397/', /etcd at 127\.0\.0\.1:2397.*connection refused/],
      ["etcd's wrong address", 's/127.0.0.1:2379/192.168.0.21:2379/', /etcd at 192.*connect: /],
      ["etcd's wrong scheme", '/etcd-servers/s/https/http/', /server preface: EOF/],
      ["etcd's wrong CA", 's,etcd/ca.crt,ca.crt,', /certificate signed by unknown authority/],
      ['no CA for etcd', '/--etcd-cafile/d', /certificate signed by unknown authority/],
      ['no key pair for etcd', '/--etcd-certfile/d; /--etcd-keyfile/d', /certificate required/],
      ['no key for etcd', '/--etcd-keyfile/d', /KeyFile and CertFile must both be present/],
      ['no address of etcd', '/--etcd-servers/d', /--etcd-servers must be specified/],
    ],
  },
  'kube-controller-manager': { title: 'the controller manager', mistakes: ofClients },
  'kube-scheduler': { title: 'the scheduler', mistakes: ofClients },
}

const cases = sampleOf([1, 3], 2).flatMap((masters) =>
  Object.keys(components).map((name) => ({ masters, name })),
)

describe.each(cases)('$name with $masters masters', ({ masters, name }) => {
  const { title, mistakes } = components[name]!
  const master = masters === 1 ? 'master-1' : 'master-2'
  const file = `${manifests}/${name}.yaml`
  let c: Scenario
  const run = (line: string) =>
    expect(workstationAt(c).type(`ssh ${master} "${line}"`).stderr).toBe('')

  beforeAll(() => {
    c = scenario({ masters, workers: 1, ingress: false }, { freezes: false })
    c.boot()
    c.advance(seconds(30))
    // The results begin when they are first read.
    c.cluster.results.report(c.cluster.diagnose())
    run(`cp ${file} /root/kept.yaml`)
  })

  it.each([...mistakes, ...common])('names %s once, until it is repaired', (what, edit, reason) => {
    run(edit === undefined ? `rm ${file}` : `sed -i '${edit}' ${file}`)
    // By then, the components that depend on it have been restarted, too.
    c.advance(seconds(what === 'a misspelt flag' ? 150 : 50))
    const diagnosis = c.cluster.diagnose()
    const report = c.cluster.results.report(diagnosis)
    run(`cp /root/kept.yaml ${file}`)
    const isOk = () => c.cluster.diagnose().entries.every(({ state }) => state === 'ok')
    for (const end = c.now + minutes(7); c.now < end && !isOk();) c.advance(seconds(5))
    expect(problemsOf(c.cluster.diagnose())).toEqual([])

    const texts = problemsOf(diagnosis).map((entry) => longText(entry, c.now))
    expect(texts).toEqual([expect.stringMatching(reason)])
    expect(texts[0]).toContain(master)
    expect(texts[0]?.toLowerCase()).toContain(title)
    const places = [report, report?.problem].map((one) => `${one?.text} ${one?.detail}`)
    expect(places.filter((text) => reason.test(text))).toHaveLength(1)
    if (!`${name} ${what}`.includes('etcd')) expect(texts[0]).not.toContain('etcd')
    const source = { type: 'machine', machine: master }
    expect(problemsOf(diagnosis)[0]).toMatchObject({ state: 'stuck', source })
    expect(entryOf(diagnosis, machineId(master))).toMatchObject({ state: 'stuck', source })
  })
})
