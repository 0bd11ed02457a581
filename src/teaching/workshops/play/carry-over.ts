import type { LabChannel } from '#engine/lab/lab'

/**
 * Copies the user's files and images from one run into a new one, as its first inputs. To follow a
 * `ClusterRequest`, call it and then type the request's `line`. Returns the errors of what is missing.
 */
export async function carryOver(from: LabChannel, to: LabChannel): Promise<readonly string[]> {
  const [found] = await Promise.all([from.inspect({ kind: 'carryOver' }), to.whenReady()])
  const errors: string[] = []
  for (const command of found?.kind === 'carryOver' ? found.commands : []) {
    const [result] = await to.command([command])
    const error = result?.ok ? result.typed?.stderr : result?.error
    if (error) errors.push(error)
  }
  return errors
}
