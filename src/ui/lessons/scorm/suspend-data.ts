// The progress that the LMS stores, as `ATTEMPT.PROGRESS.HASH.PROOFS`. This is a released format.
// PROGRESS and PROOFS are progress files without `runs`, compressed with DEFLATE and encoded as
// base64. PROOFS has a preset dictionary, which HASH identifies. An unreadable part is overwritten.
import { deflateSync, inflateSync, strFromU8, strToU8 } from 'fflate'
import { defaultSpec } from '#engine/lab/spec/spec'
import { fromByteArray, toByteArray } from '#engine/std/bytes'
import { fnv1a32 } from '#engine/std/hash'
import type { Proof } from '../../session/runs/proofs'
import { THIS_BUILD } from '../../session/runs/this-build'
import { type ProgressFile, parseProgressFile, serializeProgress } from '../homework/progress-file'
import { noProgress } from '../progress-format'

/** The capacity of `cmi.suspend_data` in SCORM 1.2, in characters. */
const SUSPEND_DATA_MAX = 4096

type Saved = Omit<ProgressFile, 'runs'>

/** A run repeats its lesson's commands and checks, so they serve as DEFLATE's preset dictionary. */
const dictionaryOf = (lessonText: string): string => JSON.stringify([lessonText, defaultSpec])

function pack(saved: Saved, dictionary = ''): string {
  const json = JSON.stringify(JSON.parse(serializeProgress({ ...saved, runs: new Map() })))
  return btoa(fromByteArray(deflateSync(strToU8(json), { dictionary: strToU8(dictionary) })))
}

/** Damaged data, such as what an LMS has truncated, counts as no progress. */
function unpack(base64: string, dictionary = ''): Saved {
  const nothing = { progress: noProgress, proofs: [] }
  try {
    const bytes = inflateSync(toByteArray(atob(base64)), { dictionary: strToU8(dictionary) })
    const parsed = parseProgressFile(strFromU8(bytes), THIS_BUILD.engine)
    return typeof parsed === 'string' ? nothing : parsed
  } catch {
    return nothing
  }
}

/** Encodes the progress, and as many of its proofs as fit, the latest first. */
export function encodeSuspendData(attemptId: string, saved: Saved, lessonText: string): string {
  const dictionary = dictionaryOf(lessonText)
  const head = [attemptId, pack({ ...saved, proofs: [] }), fnv1a32(dictionary)].join('.')
  const encode = (proofs: readonly Proof[]) =>
    `${head}.${pack({ progress: noProgress, proofs }, dictionary)}`
  const kept: Proof[] = []
  for (const proof of saved.proofs.toReversed()) {
    if (encode([...kept, proof]).length <= SUSPEND_DATA_MAX) kept.push(proof)
  }
  return encode(kept)
}

/** The proofs are dropped if the package's lesson has changed since they were encoded. */
export function decodeSuspendData(data: string, lessonText: string): Saved {
  const [, progress = '', hash, proofs = ''] = data.split('.')
  const dictionary = dictionaryOf(lessonText)
  const readable = Number(hash) === fnv1a32(dictionary) ? unpack(proofs, dictionary).proofs : []
  return { progress: unpack(progress).progress, proofs: readable }
}
