import { expect, test } from 'vitest'
import { scenario } from '../../../../testing/scenario/scenario'
import { workstationAt } from '../../../../testing/workstation/workstation'
import { createCertificateRequest } from '../../../api/pki/certificate-request'
import { subjectFor } from '../../../api/pki/name'
import { deriveKey } from '../../../api/pki/private-key'
import { SERVICES } from '../../../api/resources'

const lab = scenario({ workers: 1 })
lab.boot()
lab.until('CoreDNS is installed', () => lab.get(SERVICES, 'kube-system/kube-dns') !== undefined)
const { type } = workstationAt(lab)

// The expected output is what upstream kubectl prints for the same command lines.
test.each([
  [
    'api-resources --api-group=batch',
    /^NAME +SHORTNAMES +APIVERSION +NAMESPACED +KIND\ncronjobs +cj +batch\/v1 +true +CronJob\n/,
  ],
  ['api-versions', /^admissionregistration.k8s.io\/v1\n[\s\S]*\nv1\n$/],
  [
    'version',
    /^Client Version: v1.36.\d+\nKustomize Version: v5.8.1\nServer Version: v1.36.\d+\n$/,
  ],
  [
    'cluster-info',
    /^Kubernetes control plane is running at https:\/\/lb-1:6443\nCoreDNS is running at https:.*\n\nTo further/,
  ],
  ['events -n default --types=Normal --no-headers', /^\d+s +Normal +\w+ +Node\/\S+ +Node /m],
  [
    'explain pod.spec.restartPolicy',
    /^KIND: {7}Pod\nVERSION: {4}v1\n\nFIELD: restartPolicy <string>\nENUM:\n {4}Always\n/,
  ],
  ['explain deploy.spec --recursive', /\n {2}selector\t<LabelSelector> -required-\n {4}match/],
  ['auth can-i create pods', 'yes\n'],
  ['auth whoami', /^ATTRIBUTE +VALUE\nUsername +kubernetes-admin\nGroups +\[/],
  ['config current-context', 'kubernetes-admin@kubernetes\n'],
  [
    'config set-context --current --namespace=kube-system',
    'Context "kubernetes-admin@kubernetes" modified.\n',
  ],
  [`config view --minify -o jsonpath='{..namespace}'`, 'kube-system'],
  ['get pods -o name', /^pod\/etcd-master-1\n/m],
  ['config unset contexts.kubernetes-admin@kubernetes.namespace', /unset\.\n$/],
  ['options', /^The following options can be passed to any command:\n\n {4}--as='':\n/],
])('%s', (line, stdout) => {
  expect(type(`kubectl ${line}`)).toEqual({
    stdout: typeof stdout === 'string' ? stdout : expect.stringMatching(stdout),
    stderr: '',
    exitCode: 0,
  })
})

test.each([
  ['api-resources --sort-by=x', 'error: --sort-by accepts only name or kind'],
  ['events --for x', 'error: --for must be in resource/name form'],
  ['explain pod.x', 'error: field "x" does not exist'],
  ['explain x', `the server doesn't have a resource type "x"`],
  ['top nodes', 'error: Metrics API not available'],
  ['config use-context x', 'error: no context exists with the name: "x"'],
  ['plugin list', 'error: unable to find any kubectl plugins in your PATH'],
  ['auth x', `error: unknown command "x"\nSee 'kubectl auth -h' for help and examples`],
])('%s fails', (line, stderr) => {
  expect(type(`kubectl ${line}`)).toMatchObject({ stderr: `${stderr}\n`, exitCode: 1 })
})

test('certificate approve approves a CertificateSigningRequest', () => {
  const csr = {
    apiVersion: 'certificates.k8s.io/v1',
    kind: 'CertificateSigningRequest',
    metadata: { name: 'ann' },
    spec: {
      request: btoa(createCertificateRequest({ subject: subjectFor('ann') }, deriveKey('ann'))),
      signerName: 'example.com/none',
      usages: ['client auth'],
    },
  }
  lab.apply(csr as never)
  expect(type('kubectl certificate approve ann').stdout).toBe(
    'certificatesigningrequest.certificates.k8s.io/ann approved\n',
  )
  expect(type('kubectl get csr ann --no-headers').stdout).toMatch(/Approved\n$/)
})

test('kuberc defines command aliases and default flags', () => {
  const set = 'kubectl kuberc set --section'
  const lines = [
    `${set} aliases --name places --command get --prependarg ns --option output=name`,
    `${set} defaults --command get --option no-headers=true`,
    'kubectl places default',
    'kubectl get ns default',
    'KUBERC=off kubectl places',
    'rm ~/.kube/kuberc',
  ]
  const results = lines.map(type)
  expect(results[1]?.stdout).toMatch(/^Updated \S+\/.kube\/kuberc\n$/)
  expect(results[2]?.stdout).toBe('namespace/default\n')
  expect(results[3]?.stdout).toMatch(/^default +Active/)
  expect(results[4]?.stderr).toMatch(/^error: unknown command "places" for "kubectl"/)
})

test('wait handles an object whose conditions are null', () => {
  const definition = {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: 'cups.tea.example' },
    spec: {
      group: 'tea.example',
      scope: 'Namespaced',
      names: { plural: 'cups', kind: 'Cup' },
      versions: [
        {
          name: 'v1',
          served: true,
          storage: true,
          schema: { openAPIV3Schema: { type: 'object' } },
        },
      ],
    },
  }
  const created = type(`kubectl create -f - <<'END'\n${JSON.stringify(definition)}\nEND`)
  expect(created).toMatchObject({ exitCode: 0 })
  expect(type('kubectl wait --for=condition=Fresh crd/cups.tea.example --timeout=1s')).toEqual({
    stdout: '',
    stderr:
      'error: timed out waiting for the condition on customresourcedefinitions/cups.tea.example\n',
    exitCode: 1,
  })
})
