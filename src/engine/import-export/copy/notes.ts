import { type KubeObject, keyOf } from '../../api/object'
import type { CopyNote } from './plan'

/** An object as the report names it: `Deployment shop/web`. */
const labelOf = (object: KubeObject): string => `${object.kind} ${keyOf(object)}`

type Subject = KubeObject | string | undefined
type SubjectsByText = Map<string, Set<string>>

/** Collects the notes of a copy's report. Notes with the same text become one. */
export class Notes {
  readonly #guessed: SubjectsByText = new Map()
  readonly #leftOut: SubjectsByText = new Map()

  guess(text: string, subject?: Subject): void {
    add(this.#guessed, text, subject)
  }

  leaveOut(text: string, subject?: Subject): void {
    add(this.#leftOut, text, subject)
  }

  get guessed(): readonly CopyNote[] {
    return listOf(this.#guessed)
  }

  get leftOut(): readonly CopyNote[] {
    return listOf(this.#leftOut)
  }
}

function add(notes: SubjectsByText, text: string, subject: Subject): void {
  const subjects = notes.get(text) ?? new Set()
  if (subject !== undefined) subjects.add(typeof subject === 'string' ? subject : labelOf(subject))
  notes.set(text, subjects)
}

const listOf = (notes: SubjectsByText): readonly CopyNote[] =>
  [...notes].map(([text, subjects]) => ({ text, subjects: [...subjects] }))
