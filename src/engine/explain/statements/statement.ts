// A statement is something that the narrator reports, kept as data (a kind, objects and numbers) until it is shown.
// Each kind has its rank and its text in one table, and a check of its truth in `testing/checkers/statements`.
import { accessKinds } from './access-kinds'
import { actionKinds } from './action-kinds'
import { clusterKinds } from './cluster-kinds'
import { jobKinds } from './job-kinds'
import type { KindDefinition, Rank } from './kind'
import { progressKinds } from './progress-kinds'
import { requestKinds } from './request-kinds'
import { workloadKinds } from './workload-kinds'

const kinds = {
  ...actionKinds,
  ...workloadKinds,
  ...jobKinds,
  ...progressKinds,
  ...clusterKinds,
  ...requestKinds,
  ...accessKinds,
}

export type StatementKind = keyof typeof kinds

export type StatementOf<K extends StatementKind> = { readonly kind: K } & Readonly<
  Parameters<(typeof kinds)[K]['words']>[0]
>

export type Statement = { [K in StatementKind]: StatementOf<K> }[StatementKind]

export const statementKinds = Object.keys(kinds) as readonly StatementKind[]

/** A statement, or the falsy value of `condition && statement` if it doesn't apply. */
export type MaybeStatement = Statement | false | '' | undefined

export const statementsOf = (all: readonly MaybeStatement[]): readonly Statement[] =>
  all.filter((one) => typeof one === 'object')

export const rankOf = ({ kind }: Statement): Rank => kinds[kind].rank

/** Returns a key that ignores a statement's numbers and lists, so that a changed count isn't taken for news. */
export function topicOf(statement: Statement): string {
  const { kind } = statement
  const data =
    'entry' in statement
      ? { kind, id: statement.entry.id, cause: statement.entry.cause }
      : statement
  const isFigure = (value: unknown) => typeof value === 'number' || Array.isArray(value)
  return JSON.stringify(data, (_, value) => (isFigure(value) ? undefined : value))
}

/** Returns a statement's sentences. */
export const wordsOf = (statement: Statement): readonly string[] =>
  [(kinds[statement.kind] as KindDefinition<unknown>).words(statement)].flat()
