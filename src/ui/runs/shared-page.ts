import type { RunFile } from '#engine/lab/runs/run-file'
import { isPlainObject } from '#engine/std/plain-object'
import { demoManifest, demoName, isDemo } from '#teaching/lessons/demo/manifest'
import { subjectOfPath } from '../session/objects/object-path'
import type { Page } from '../session/owners/page'
import type { CopyRecord } from '../session/runs/copy-record'
import { workerCountOf } from '../session/runs/worker-count'
import type { Subject } from '../session/subject'
import {
  type Arrangement,
  arrangementStore,
  parseArrangement,
} from '../session/view/arrangement-state'
import { uiStore } from '../session/view/ui-state'
import { parseCopyRecord } from './parse-copy-record'

/** What the author of a link or a run file asks of its readers. */
export interface SharedTask {
  /** A task or note for the user who opens the run. */
  readonly note: string
  /** Whether the run opens paused, with explanations hidden. */
  readonly isExercise?: boolean | undefined
}

/** The page state that is stored with a run in links and run files. */
export interface SharedPage extends SharedTask {
  /** The user's editor tabs. */
  readonly texts: readonly { readonly name: string; readonly text: string }[]
  /** The number of workers at the run's end. Undefined in the files of earlier versions. */
  readonly workers?: number | undefined
  readonly arrangement: Arrangement
  readonly selection?: Subject | undefined
  /** Undefined unless the run began as a copy of a real cluster. */
  readonly copy?: CopyRecord | undefined
}

export function currentSharedPage(page: Page, { note, isExercise }: SharedTask): SharedPage {
  return {
    note: note.trim(),
    isExercise: isExercise || undefined,
    texts: sharedTabs(page).map(({ name, text }) => ({ name, text })),
    workers: workerCountOf(page.run.present),
    arrangement: arrangementStore(page).getState().arrangement,
    selection: uiStore(page.run).getState().selection,
    copy: page.run.start.copy,
  }
}

/** The user's own tabs, and the demo's unedited manifest while the demo runs. */
function sharedTabs({ features: { editor }, run }: Page): SharedPage['texts'] {
  const own = editor?.userFiles() ?? []
  if (!editor || !isDemo(run.present.cluster.deployments.get(`default/${demoName}`))) return own
  return editor.files().filter((tab) => own.includes(tab) || tab.text === demoManifest)
}

/**
 * Extracts the page state from a run file. The file is untrusted, so malformed fields get their
 * defaults.
 */
export function parseSharedPage({ page }: RunFile): SharedPage {
  const { note, isExercise, texts, workers, arrangement, selection, copy } = isPlainObject(page)
    ? page
    : {}
  return {
    note: typeof note === 'string' ? note : '',
    isExercise: isExercise === true,
    texts: Array.isArray(texts) ? texts.filter(isTab) : [],
    workers: typeof workers === 'number' ? workers : undefined,
    arrangement: parseArrangement(arrangement),
    selection: parseSubject(selection),
    copy: parseCopyRecord(copy),
  }
}

function isTab(value: unknown): value is SharedPage['texts'][number] {
  return isPlainObject(value) && typeof value.name === 'string' && typeof value.text === 'string'
}

const KINDS = ['machine', 'component', 'pod', 'service', 'deployment', 'object', 'wire']

/** A stored selection may have any path of its object. */
function parseSubject(value: unknown): Subject | undefined {
  if (!isSubject(value)) return undefined
  return value.kind === 'object' ? subjectOfPath(value.key) : value
}

function isSubject(value: unknown): value is Subject {
  return isPlainObject(value) && KINDS.includes(String(value.kind)) && typeof value.key === 'string'
}
