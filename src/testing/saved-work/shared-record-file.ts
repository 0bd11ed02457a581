// A record's file that several browsers write. It notes what each write has removed (SW3).
import { type RecordFile, serializeRecord } from '../../ui/app/class/record/entries'
import { parseRecord } from '../../ui/app/class/record/parse-record'
import type { RecordFileHandle } from '../../ui/app/class/record/record-backup'
import type { FaultyBrowser } from './faulty-browser'

export const emptyFile: RecordFile = {
  classId: 'class',
  students: [],
  lessons: [],
  rules: [],
  results: [],
}

/** One line for each thing that a file holds. */
export function factsIn({ students, lessons, rules, results }: Partial<RecordFile>): string[] {
  return [
    (students ?? []).flatMap(({ id, days, isRemoved, returnCount = 0 }) => [
      `student ${id}`,
      ...days.map((day) => `day ${id} ${day}`),
      ...Array.from({ length: returnCount + (isRemoved ? 1 : 0) }, (_, n) => `removal ${id} ${n}`),
      ...Array.from({ length: returnCount }, (_, n) => `return ${id} ${n}`),
    ]),
    (lessons ?? []).map(({ id }) => `lesson ${id}`),
    (rules ?? []).flatMap(({ id, rules: { round } }) => [`exam ${id}`, `rules ${id} ${round}`]),
    (results ?? []).map(({ student, id }) => `result ${student} ${id}`),
  ].flat()
}

export class SharedRecordFile {
  /** Every content that the file has had. The last is its present one. */
  readonly versions = [emptyFile]
  /** The facts that a write has removed without the teacher's decision. */
  readonly lost: string[] = []
  access: 'granted' | 'denied' | 'moved' = 'granted'
  /** Runs once, between a browser's next read and the end of its write. */
  duringWrite: (() => void) | undefined
  readonly #browser: FaultyBrowser

  constructor(browser: FaultyBrowser) {
    this.#browser = browser
  }

  get content(): RecordFile {
    return this.versions.at(-1)!
  }

  /** `revoked` has the rules that the teacher has replaced in the browser that gets the handle. */
  handleFor(revoked: ReadonlySet<string>): RecordFileHandle {
    const replace = (next: RecordFile) => {
      const kept = new Set([...factsIn(next), ...revoked])
      this.lost.push(...factsIn(this.content).filter((fact) => !kept.has(fact)))
      this.versions.push(next)
    }
    return {
      queryPermission: async () => (this.access === 'denied' ? 'denied' : 'granted'),
      getFile: async () => {
        if (this.access === 'moved') throw new DOMException('Moved', 'NotFoundError')
        const file = new Blob([serializeRecord(this.content)])
        return Object.assign(file, { lastModified: this.versions.length })
      },
      createWritable: async () => {
        let next = emptyFile
        return {
          write: async (content: Blob) => {
            this.#browser.countWrite()
            this.duringWrite?.()
            this.duringWrite = undefined
            next = parseRecord(await content.text()) as RecordFile
          },
          close: async () => replace(next),
          abort: async () => {},
        }
      },
    } as unknown as RecordFileHandle
  }
}
