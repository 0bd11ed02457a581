import { expect, it } from 'vitest'
import { nameQueryOf } from './placeholder-names'
import { findPlaceholders } from './placeholders'

const queryOf = (command: string) => nameQueryOf(command, findPlaceholders(command)[0]!)

it.each([
  ['kubectl delete pod <pod-name>', 'pods'],
  ['kubectl exec -it -n shop <name> -- sh', 'pods'],
  ['kubectl logs -f web-5d8f7c9b6-x2x7q', 'pods'],
  ['kubectl describe pod <frontend-service>', 'pods'],
  ['kubectl cp <podname>:/a .', 'pods'],
  ['kubectl drain <имя>', 'nodes'],
  ['ssh <nodeName>', 'nodes'],
  ['kubectl port-forward svc/<name> 80', 'services'],
  ['kubectl rollout undo deploy YOUR_APP', 'deployments'],
  ['kubectl get pods -n <yours>', 'namespaces'],
  ['curl <pod-ip>', undefined],
  ['kubectl logs web -c <container-in-pod>', undefined],
  ['kubectl apply -f <pod>.yaml', undefined],
  ['kubectl create namespace <namespace>', undefined],
  ['kubectl run <pod-name> --image nginx', undefined],
  ['docker logs <id>', undefined],
])('%s takes %s', (command, resource) => expect(queryOf(command)?.resource).toBe(resource))

it('replaces a whole name of which the placeholders are parts', () => {
  expect(queryOf('kubectl logs web-<hash>-<id> -n shop')).toMatchObject({
    namespace: 'shop',
    prefix: 'web-',
    replaced: 'web-<hash>-<id>',
  })
})
