import type { CopyReport } from '#engine/import-export/copy/plan'
import { ManualLink } from '../../base/controls/manual-link'
import { NoteList } from '../note-list'

/** What a copy has, guesses and leaves out. */
export function ReportSections({ report }: { readonly report: CopyReport }) {
  return (
    <>
      <section data-testid="copy-copied">
        <h3 className="mb-1 font-semibold">Copied</h3>
        {report.copied.length === 0 && <p className="text-muted">Nothing.</p>}
        <ul className="flex flex-wrap gap-1.5">
          {report.copied.map(({ kind, count }) => (
            <li key={kind} className="rounded-full bg-grey-soft px-2.5 py-0.5 text-[13px]">
              {kind} <strong className="tabular-nums">{count.toLocaleString('en-US')}</strong>
            </li>
          ))}
        </ul>
      </section>
      <NoteList title="Guessed" notes={report.guessed} testId="copy-guessed" />
      <NoteList title="Left out" notes={report.leftOut} testId="copy-left-out" />
      <ManualLink topic="copies" />
    </>
  )
}
