// Writes a draft as an ordinary lesson file. Comments mark the places for the teacher's text.
import type { DraftStep, LessonDraft } from './draft'
import type { Goal } from './recording'
import type { DraftMove } from './scripts'

const focusNamesMax = 6
const languages: { readonly [extension: string]: string } = {
  yaml: 'yaml',
  yml: 'yaml',
  json: 'json',
  js: 'js',
}

/** Each step must have a goal. */
export function writeDraft({ preset, hasCalls, start, steps }: LessonDraft): string {
  const parts = [
    '# My lesson',
    comment('Give the lesson a title above, and say here what it is about.'),
    ...start.warnings.map(comment),
    [`### Start: ${preset}${hasCalls ? ' with calls' : ''}`, ...blocksOf(start.moves)].join('\n'),
    ...steps.map(writeStep),
  ]
  return `${parts.join('\n\n')}\n`
}

function writeStep({ goals, givenFiles, moves, warnings }: DraftStep): string {
  return [
    `## ${escapeMarkdown(goals[0]!.title ?? goals[0]!.sentence)}`,
    ...warnings.map(comment),
    '### Show',
    ...showOf(goals),
    '### Do',
    comment('Say here what the learner must do. You may also change the title of the step.'),
    ...blocksOf(givenFiles),
    '',
    ...goals.map(({ sentence, check }) => `- ${escapeMarkdown(sentence)} \`${check}\``),
    ...(moves.length > 0 ? ['### Solution', ...blocksOf(moves)] : []),
    '### Why',
    comment('Explain here what happened.'),
  ].join('\n')
}

function showOf(goals: readonly Goal[]): readonly string[] {
  const names = [...new Set(goals.flatMap(({ focus }) => focus ?? []))].slice(0, focusNamesMax)
  const isAboutMachines = names.includes('workers') || names.includes('machines')
  // In App, a focus would hide the rest of the teacher's app.
  return isAboutMachines ? ['- view: machines', `- focus: ${names.join(', ')}`] : ['- view: app']
}

/** Consecutive commands share a block. */
function blocksOf(moves: readonly DraftMove[]): readonly string[] {
  const blocks: { readonly info: string; readonly lines: string[] }[] = []
  for (const move of moves) {
    if (typeof move !== 'string') {
      const language = languages[move.path.split('.').at(-1)!] ?? 'text'
      blocks.push({ info: `${language} ${move.path}`, lines: [move.text.replace(/\n$/, '')] })
    } else if (blocks.at(-1)?.info === 'sh') blocks.at(-1)!.lines.push(move)
    else blocks.push({ info: 'sh', lines: [move] })
  }
  return blocks.map(({ info, lines }) => {
    const text = lines.join('\n')
    const fence = '`'.repeat(
      Math.max(2, ...(text.match(/`+/g) ?? []).map(({ length }) => length)) + 1,
    )
    return `${fence}${info}\n${text}\n${fence}`
  })
}

const comment = (text: string): string => `<!-- ${text.replaceAll('-->', '-- >')} -->`
const escapeMarkdown = (text: string): string => text.replace(/[\\`*[\]<&]|\b_|_\b/g, '\\$&')
