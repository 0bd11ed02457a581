import { expect, it } from 'vitest'
import { specFromFlags } from '#hosts/command/cluster-flags'
import { programModules } from './foresee-gap'

it.each([
  ['helm install a b --post-renderer x', 'refused option --post-renderer'],
  ['helm upgrade a b --timeout x --verify', 'refused option --verify'],
  ['helm install a b --qps 3 --post-renderer= --help', ''],
  ['helm list --qps 3', 'ignored option --qps'],
  ['helm install a oci://r/b', 'refused download oci://r/b'],
  ['helm search hub a', 'refused program helm search hub, display only'],
  ['helm instal', ''],
  ['kubectl apply -f a --overwrite=false', 'refused option --overwrite'],
  ['kubectl apply -f a --overwrite', ''],
  ['k cp a b --retries 3', 'ignored option --retries'],
  ['kubectl -n a neat get pods', 'refused program kubectl neat'],
  ['kubectl gte pods', ''],
  ['docker run nginx', 'refused program docker run'],
  ['docker image prune', 'refused program docker image prune'],
  ['docker build --secret a .', 'refused option --secret'],
  ['docker build --platform a .', 'ignored option --platform'],
  ['docker biuld', ''],
  ['git commit -m a', 'refused program git commit'],
  ['git clone --recursive a', 'ignored option --recursive'],
  ['kind create cluster --wait 1m --image a', 'ignored option --image'],
  ['kind load image-archive a', 'refused program kind load image-archive'],
  ['minikube -p a dashboard', 'refused program minikube dashboard, display only'],
  ['minikube addons configure metallb', 'refused program minikube addons configure'],
  ['minikube start --driver docker --vm-driver=docker --cpus 2', 'ignored option --cpus'],
  ['minikube start --driver=kvm2', 'ignored option --driver'],
  ['minikube stop', ''],
  ['minikube stop', 'refused program minikube stop', 'default'],
])('foresees for `%s`: %s', async (line, expected, preset = 'minikube') => {
  const [name = '', ...args] = line.split(' ')
  await programModules.get(name)?.import()
  const gap = programModules.get(name)?.require().foreseeGap(args, specFromFlags({ preset }))
  const note = gap?.isDisplayOnly ? ', display only' : ''
  expect(gap ? `${gap.handling} ${gap.kind} ${gap.name}${note}` : '').toBe(expected)
})
