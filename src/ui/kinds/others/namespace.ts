import type { Namespace } from '#engine/api/generated/core-v1'
import type { Kind } from '../kind'
import { trueCondition } from '../objects/conditions'

export const namespace = {
  status(object) {
    if (object.status?.phase !== 'Terminating') {
      return { tone: 'green', word: 'Active', sentence: 'Active. Objects can be created in it.' }
    }
    const why =
      trueCondition(object, 'NamespaceContentRemaining') ??
      trueCondition(object, 'NamespaceFinalizersRemaining')
    const sentence = `Everything in it is being deleted, then the namespace itself. ${why?.message ?? ''}`
    return { tone: 'grey', word: 'Terminating', sentence: sentence.trim() }
  },
  next: ({ status }) =>
    status?.phase === 'Terminating'
      ? ['The namespace controller deletes what is left in it, then the namespace.']
      : [],
  selects:
    ({ metadata }) =>
    (pod) =>
      pod.metadata.namespace === metadata.name,
  conditions: {
    NamespaceContentRemaining: {
      yes: 'It still contains objects.',
      no: 'All its objects are deleted.',
      inverse: true,
    },
    NamespaceFinalizersRemaining: {
      yes: 'Finalizers keep objects in it.',
      no: 'No finalizer keeps anything in it.',
      inverse: true,
    },
    NamespaceDeletionDiscoveryFailure: {
      yes: "The API server can't list all kinds.",
      no: 'The API server lists all kinds.',
      inverse: true,
    },
    NamespaceDeletionGroupVersionParsingFailure: {
      yes: "Some API groups can't be read.",
      no: 'All API groups can be read.',
      inverse: true,
    },
    NamespaceDeletionContentFailure: {
      yes: "Some objects can't be deleted.",
      no: 'No deletion failed.',
      inverse: true,
    },
  },
} satisfies Kind<Namespace>
