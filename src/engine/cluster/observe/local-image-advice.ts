import type { ClusterSpec } from '../../lab/spec/spec'
import { parseImageName } from '../../node/runtime/images/image-name'
import { registryExists } from '../../node/runtime/images/registry-hosts'

/** Returns a sentence on how an image gets from the user's Docker to this cluster's nodes. */
export function localImageAdvice(spec: ClusterSpec, image: string, pullPolicy?: string): string {
  const { installer, clusterName = installer } = spec
  const isLoaded = installer === 'minikube' || installer === 'kind'
  const needsPolicy = pullPolicy === (isLoaded ? 'Always' : 'Never')
  const end = needsPolicy ? ', and set imagePullPolicy to IfNotPresent.' : '.'
  const named = (flag: string) => (clusterName === installer ? '' : ` ${flag} ${clusterName}`)
  if (installer === 'minikube') return `Run “minikube image load ${image}${named('-p')}”${end}`
  if (installer === 'kind') return `Run “kind load docker-image ${image}${named('--name')}”${end}`
  const { host, path, tag } = parseImageName(image)
  if (registryExists(host.replace(/:\d+$/, '')) && !path.startsWith('library/'))
    return `Run “docker push ${image}”${end}`
  return `Use a name such as you/${path.split('/').at(-1)}:${tag}, after “docker tag” and “docker push”${end}`
}
