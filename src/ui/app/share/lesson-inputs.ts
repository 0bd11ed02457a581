// Recognizes lesson links and dropped lessons, results and progress. Their code loads only then.

import { useEffect } from 'react'
import { readHead } from '../../base/sharing/text-file'
import { usePage } from '../../session/owners/contexts'
import type { NamedFile } from '../../session/owners/features'
import type { Page } from '../../session/owners/page'
import { dialogStore, notify } from '../../session/view/ui-state'

function reportFailure(page: Page, error: unknown): void {
  notify(page, `Couldn't open the lesson: ${String(error)}`, 'bad')
}

/** Opens the lesson or workshop in the URL fragment, and removes that so that a reload continues it. */
export async function takeLessonLink(
  page: Page,
  open: (hash: string) => Promise<void>,
): Promise<void> {
  const { hash, pathname, search } = location
  const [, kind, url = ''] = /^#(lesson|workshop)=(.*)/.exec(hash) ?? []
  if (!kind) return
  history.replaceState(history.state, '', pathname + search)
  if (kind === 'workshop') await page.features.openWorkshop?.({ url, isLinked: true })
  else await open(hash).catch((error) => reportFailure(page, error))
}

export function useLessonLinks(): void {
  const page = usePage()
  useEffect(() => {
    const readFragment = () =>
      void takeLessonLink(page, async (hash) =>
        (await import('../../lessons/homework/open-link')).openLessonLink(page, hash),
      )
    readFragment()
    addEventListener('hashchange', readFragment)
    return () => removeEventListener('hashchange', readFragment)
  }, [])
}

/** How much of a Markdown file is searched for its first `Start`, in bytes. */
const LESSON_HEAD_BYTES = 100_000

async function kindOf(file: NamedFile): Promise<string | undefined> {
  const isMarkdown = /\.(md|markdown)$/i.test(file.name)
  const head = await readHead(file, isMarkdown ? LESSON_HEAD_BYTES : 200)
  if (isMarkdown) return /^###\s*Start\s*(:|$)/im.test(head) ? 'lesson' : undefined
  return /^\s*\{\s*"kubarium"\s*:\s*"(result|progress)"/.exec(head)?.[1]
}

/**
 * Opens dropped files that are a lesson, progress, or results with at most one lesson. Returns false
 * for any others. While the table of results is open, every file gets a row, even a damaged one.
 */
export async function openClassFiles(page: Page, files: readonly NamedFile[]): Promise<boolean> {
  const kinds = await Promise.all(files.map(kindOf))
  const isTableOpen = dialogStore(page).getState().dialog === 'results'
  const lesson = files[kinds.indexOf('lesson')]
  const others = files.filter((file) => file !== lesson)
  const hasResults = kinds.includes('result') || (isTableOpen && others.length > 0)
  const [first] = files
  if (!first || !(hasResults || (files.length === 1 && kinds[0]))) return false
  const { checkResults, openLessonFile, openProgress } = await import(
    '../../lessons/homework/homework-files'
  )
  if (hasResults) await checkResults(page, others, lesson)
  else await (lesson ? openLessonFile(page, lesson) : openProgress(page, first))
  return true
}
