// Requests that stop at a boundary, and names that two namespaces share, with every statement checked.
import { expect, it } from 'vitest'
import { seconds } from '#engine/sim/time'
import { addressOf } from './actions'
import { applyLine, appNames, twinsOf } from './apps'
import { Lecture } from './run-seed'

function start(spec: ConstructorParameters<typeof Lecture>[0] = {}) {
  const lecture = new Lecture({ masters: 1, ...spec }, appNames[0]!)
  const after = (line: string, duration = 2) => {
    lecture.type(line)
    lecture.watch(seconds(duration))
    return lecture.result
  }
  return { lecture, after }
}

it('says why a request from outside hangs, until the next request or action', () => {
  const { lecture, after } = start()
  const [pod, service] = [addressOf.pod('alone'), addressOf.service('web')]
  expect(after(`curl -m 9 ${pod}`)).toMatch(/^Pods' addresses work only inside.* to 10\.244\./)
  expect(after(`wget -T 2 -t 1 ${service}`)).toMatch(/^Cluster IPs work only inside.* to 10\.96\./)
  expect(after('kubectl create cm one', 9)).toMatch(/^ConfigMap one was created/)
  expect(after(`ssh -n worker-1 curl ${pod}`)).toMatch(/^ConfigMap one/)
  expect(after('curl -m 1 10.200.0.1')).toMatch(/^ConfigMap one/)
  expect(after(`lab startTraffic internet http://${pod}`)).toMatch(/^Pods' addresses/)
  expect(after('kubectl expose pod alone --port 80 --type NodePort', 20)).not.toMatch(/^Pods'/)
  expect(after(`lab stopTraffic; curl -m 1 ${pod}`)).toMatch(/^Pods' addresses/)
  expect(after('lab startTraffic outside http://web.default')).not.toMatch(/^Pods'/)
  lecture.type(`lab powerOff $(kubectl get pod db-0 -o jsonpath='{.spec.nodeName}')`)
  lecture.watch(seconds(3))
  expect(after(`curl -m 9 ${service}`)).toMatch(/^Cluster IPs/)
  lecture.watch(seconds(8))
  expect(lecture.result).toMatch(/^worker-. is off/)
})

it('says who may not do what, and what the nearest binding covers', () => {
  const { after } = start()
  const alice = (line: string) => after(`kubectl --as alice ${line}`)
  after('kubectl create ns alice; kubectl create ns bob', 5)
  expect(alice('auth can-i list pods -n bob')).toMatch(/^Namespace alice and Namespace bob were/)
  expect(alice('get all -n bob')).toBe(
    'alice may not list pods in bob. No RoleBinding or ClusterRoleBinding allows that. ',
  )
  after('kubectl create rolebinding alice-edit -n alice --clusterrole=edit --user=alice', 5)
  expect(alice('get pods -n bob')).toBe(
    'alice may not list pods in bob. RoleBinding alice-edit covers only the namespace alice. ',
  )
  expect(alice('get pods -A')).toMatch(/at the cluster scope\..* needs a ClusterRoleBinding/)
  expect(alice('run web --image=nginx -n bob')).toMatch(
    /^Nothing was changed\. alice may not create pods in bob\. RoleBinding alice-edit covers.* was refused/,
  )
  expect(alice('get roles -n alice')).toMatch(
    /alice-edit grants the ClusterRole edit, which has no/,
  )
  after('kubectl create role read --verb=get --resource=pods; kubectl create sa bot', 5)
  const bot = (line: string) => after(`kubectl --as system:serviceaccount:default:bot ${line}`)
  expect(bot('get pod alone')).toMatch(
    /^ServiceAccount bot of default may not get pods named alone in default\. Role read has the rule, but no/,
  )
  after('kubectl create rolebinding read --role=read --serviceaccount=default:bot', 5)
  expect(bot('get pods')).toMatch(/Role read allows get on pods, but not list\./)
  expect(bot('exec alone -- true')).toMatch(/may not create pods\/exec named alone/)
})

it('names the quota that refuses a pod', () => {
  const { after } = start()
  after('kubectl create ns dev; kubectl create quota none -n dev --hard=pods=0')
  expect(after('kubectl run more -n dev --image=nginx')).toMatch(
    /^Nothing was changed\. ResourceQuota none has no room for Pod more, because its limit is pods=0\./,
  )
  after('kubectl create quota cpu --hard=requests.cpu=1')
  expect(after('kubectl run more --image=nginx')).toMatch(/which must specify requests\.cpu\./)
})

it('adds the namespace to a name only while another namespace has it too', () => {
  const { after } = start()
  const twins = twinsOf(appNames[0]!, { replicas: 1, image: 'nginx:1.27' })
  expect(after(applyLine(...twins), 6)).toMatch(/web in dev and alone in dev have 2 pods ready/)
  expect(after('kubectl scale deploy web --replicas=2', 6)).toMatch(/web in default went from 3/)
  expect(after('kubectl -n dev set image deploy/web main=nginx:1.2.7.9', 6)).toMatch(
    /^Deployment web in dev got a new pod template\. web in dev is stuck/,
  )
  expect(after('kubectl -n dev delete deploy web', 6)).toMatch(/^Deleted Deployment web in dev\./)
  expect(after('kubectl scale deploy web --replicas=3', 6)).toMatch(/\. web went from 2/)
})
