import { podName } from '../../../lab/pod-names'
import { useSession } from '../../session/session'

/**
 * Returns a function that shortens the pod names in a text to those on the stage, such as
 * `web-x2x9k`. A pod that no longer exists keeps its full name.
 */
export function useShortPodNames(): (text: string) => string {
  const { pods } = useSession().cluster
  return (text) =>
    text.replace(/([a-z0-9-]+\/)?([a-z0-9-]+)/g, (whole, prefix = '', name) => {
      const pod = pods.get(`${prefix || 'default/'}${name}`)
      return pod ? `${prefix}${podName(pod)}` : whole
    })
}
