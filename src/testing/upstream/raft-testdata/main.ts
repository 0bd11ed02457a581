import { type FileReport, replayDirectory, type TestSection } from './replay'

const SECTIONS: readonly TestSection[] = ['quorum', 'confchange', 'interaction']

/**
 * Replays a directory of etcd-io/raft's data-driven files: `main.ts DIR [--verbose]`. Returns exit
 * code 1 if any directive's output differs, or if there is nothing to replay.
 */
function main(args: readonly string[]): number {
  const verbose = args.includes('--verbose')
  const directory = args.find((arg) => !arg.startsWith('--'))
  if (directory === undefined) {
    console.error('usage: raft-testdata DIR [--verbose]')
    return 2
  }
  const reports = replayDirectory(directory)
  for (const report of reports) printFile(report, verbose)
  console.log('')
  for (const section of SECTIONS) printSection(section, reports)
  const failed = reports.some((report) => report.passed < report.total || report.total === 0)
  if (reports.length === 0) console.error(`no .txt files under ${directory}`)
  return failed || reports.length === 0 ? 1 : 0
}

function printFile(report: FileReport, verbose: boolean): void {
  const verdict = report.passed === report.total ? 'ok  ' : 'FAIL'
  console.log(`${verdict} ${report.passed}/${report.total} ${report.file}`)
  for (const mismatch of verbose ? report.mismatches : report.mismatches.slice(0, 1)) {
    console.log(`     line ${mismatch.line}: ${mismatch.command}`)
    console.log(indent('expected', mismatch.expected))
    console.log(indent('actual', mismatch.actual))
  }
}

function indent(title: string, text: string): string {
  const lines = text.replace(/\n$/, '').split('\n')
  return [`     ${title}:`, ...lines.map((line) => `       ${line}`)].join('\n')
}

function printSection(section: TestSection, reports: readonly FileReport[]): void {
  const sectionReports = reports.filter((report) => report.section === section)
  const total = sectionReports.reduce((sum, report) => sum + report.total, 0)
  const passed = sectionReports.reduce((sum, report) => sum + report.passed, 0)
  const files = sectionReports.filter((report) => report.passed === report.total).length
  console.log(`${section}: ${passed}/${total} directives, ${files}/${sectionReports.length} files`)
}

process.exitCode = main(process.argv.slice(2))
