// The editor's actions on a tab that holds a lesson.
import type { Problem } from '#teaching/lessons/format/lesson'
import type { Page } from '../../session/owners/page'
import type { EditorMessage } from './message'

function problemMessages(text: string, problems: readonly Problem[]): readonly EditorMessage[] {
  const lines = text.split('\n')
  return problems.map(({ line, message }) => {
    const endColumn = (lines[line - 1]?.length ?? 0) + 1
    const range = { startLine: line, startColumn: 1, endLine: line, endColumn }
    return { tone: 'bad', text: message, range, outcome: 'to fix' }
  })
}

const failure = (verb: string, error: unknown): EditorMessage => ({
  tone: 'bad',
  text: `Couldn't ${verb} the lesson: ${error instanceof Error ? error.message : error}`,
  outcome: 'failed',
})

export async function testLessonTab(
  page: Page,
  text: string,
  signal: AbortSignal,
  onProgress: (playsDone: number, playsTotal: number) => void,
): Promise<readonly EditorMessage[]> {
  try {
    const problems = await (await page.features.loadAuthorTools!()).test(text, signal, onProgress)
    if (problems.length > 0) return problemMessages(text, problems)
    // A note stays until the user clears it, and a test takes long enough to look away.
    return [{ tone: 'note', text: 'The lesson passed with three seeds.', outcome: 'passed' }]
  } catch (error) {
    return [signal.aborted ? { tone: 'plain', text: 'Test cancelled.' } : failure('test', error)]
  }
}

export async function openLessonTab(page: Page, text: string): Promise<readonly EditorMessage[]> {
  try {
    return problemMessages(text, (await page.features.loadAuthorTools!()).open(text))
  } catch (error) {
    return [failure('open', error)]
  }
}
