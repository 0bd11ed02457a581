import type { CustomResourceDefinition } from '#engine/api/generated/apiextensions-v1'
import type { Kind } from '../kind'
import { conditionOf, trueCondition, withReason } from '../objects/conditions'

export const customResourceDefinition = {
  status(definition) {
    const { kind, plural } = definition.spec.names
    const names = conditionOf(definition, 'NamesAccepted')
    if (names?.status === 'False') {
      const sentence = withReason('Its names conflict with another kind', names)
      return { tone: 'red', word: 'Name conflict', sentence }
    }
    if (!trueCondition(definition, 'Established')) {
      const sentence = `The API server doesn't serve the kind ${kind} yet.`
      return { tone: 'blue', word: 'Not established', sentence }
    }
    const sentence = `The API server serves the kind ${kind}. Try kubectl get ${plural}.`
    return { tone: 'green', word: 'Established', sentence }
  },
  summary: (definition) =>
    trueCondition(definition, 'Established') && `defines ${definition.spec.names.kind}`,
  details({ spec: { group, names, scope, versions } }) {
    const versionTexts = versions.map(({ name, served, storage }) => {
      const notes = [...(storage ? ['stored'] : []), ...(served ? [] : ['not served'])]
      return notes.length > 0 ? `${name} (${notes.join(', ')})` : name
    })
    return {
      title: 'Definition',
      facts: [
        { label: 'Group', text: group },
        { label: 'Kind', text: names.kind },
        { label: 'Names', text: [names.plural, ...(names.shortNames ?? [])].join(', ') },
        { label: 'Scope', text: scope },
        { label: 'Versions', text: versionTexts.join(', ') },
      ],
    }
  },
  conditions: {
    Established: { yes: 'The kind is served.', no: "The kind isn't served yet." },
    NamesAccepted: { yes: 'Its names are accepted.', no: 'Its names conflict with another kind.' },
    Terminating: {
      yes: 'Its objects are being deleted.',
      no: 'Its objects are deleted.',
      inverse: true,
    },
  },
} satisfies Kind<CustomResourceDefinition>
