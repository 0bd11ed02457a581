import type { Namespace } from '#engine/api/generated/core-v1'
import { CONFIGMAPS, NAMESPACES } from '#engine/api/resources'
import { type SyncResult, startWorkers, synced, WorkQueue } from '#engine/client/work-queue'
import type { Controller } from '#engine/control-plane/controllers/context'
import type { Task } from '#engine/sim/task'
import { missingNote } from './plan'

export const teamNoteController: Controller = {
  name: 'team-note-controller',
  setup: (context) => {
    const client = context.client('team-note-controller')
    const queue = new WorkQueue(context.env)
    const namespaces = context.informer(NAMESPACES).store
    const notes = context.informer(CONFIGMAPS).store
    const add = ({ metadata }: Namespace) => queue.add(metadata.name)
    namespaces.addHandler({ onAdd: add, onUpdate: add })
    notes.addHandler({ onDelete: ({ metadata }) => queue.add(metadata.namespace ?? '') })
    function* sync(key: string): Task<SyncResult> {
      const namespace = namespaces.get(key)
      const note = namespace && missingNote(namespace, notes.get(`${key}/team-note`))
      if (!note) return synced
      context.env.causes.decide({ saw: 'saw a namespace with a team and no note' })
      return yield* client.create(CONFIGMAPS, note)
    }
    return () => startWorkers(context.env, queue, 5, sync)
  },
}
