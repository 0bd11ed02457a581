// A SCORM 1.2 content package with one SCO: the page, marked with the lesson that it opens.
import path from 'node:path'
import { zipSync } from 'fflate'
import { parseLesson } from '#teaching/lessons/format/parse-lesson'
import { textForStudents } from '#teaching/lessons/format/without-solutions'
import { scormMetaName } from '#teaching/lessons/packaged-lesson'
import { CommandError } from './command-line'
import type { SiteFiles } from './export-site'
import { formatProblem, printable, readLesson } from './lesson-files'
import { escapeMarkup, withMeta } from './page-with-meta'

/** The limit of the manifest's schema, in characters. */
const titleLengthMax = 200

interface Options {
  readonly cwd: string
  readonly hidesSolutions: boolean
  readonly hidesReview: boolean
  /** An exam's mastery score, in percent. Undefined if it is only completed, and never passed. */
  readonly passMark: number | undefined
}

/** Returns the zip of a lesson's file or id. The same input gives the same bytes. */
export async function scormPackage(
  site: SiteFiles,
  name: string,
  { cwd, hidesSolutions, hidesReview, passMark }: Options,
): Promise<readonly [fileName: string, zip: Buffer]> {
  const { id, text } = await readLesson(name, cwd)
  const parsed = parseLesson(text)
  if (!parsed.ok) {
    throw new CommandError(parsed.problems.map((item) => formatProblem(name, item)).join('\n'))
  }
  // Moodle would mark a half-done lesson as failed when it closes, and not grade the next visit.
  if (passMark && !parsed.lesson.exam) {
    throw new CommandError(
      `--pass-mark needs an exam. ${name} is completed when all steps are done.`,
    )
  }
  if (hidesReview && !parsed.lesson.exam) {
    throw new CommandError(`--no-review needs an exam. For ${name}, use --no-solutions.`)
  }
  const lesson = JSON.stringify({
    id,
    text: textForStudents(text, { hidesSolutions, hidesReview }),
  })
  const stem = path.parse(name).name
  const files = {
    'imsmanifest.xml': Buffer.from(
      manifestOf(site, { stem, title: parsed.lesson.title, passMark }),
    ),
    ...Object.fromEntries(site),
    'index.html': Buffer.from(withMeta(`${site.get('index.html')}`, { [scormMetaName]: lesson })),
  }
  return [`${stem}-scorm.zip`, Buffer.from(zipSync(files, { mtime: '2000-01-01T00:00' }))]
}

type Item = Pick<Options, 'passMark'> & { readonly stem: string; readonly title: string }

function manifestOf(site: SiteFiles, { stem, title, passMark }: Item): string {
  const masteryScore = passMark ? `<adlcp:masteryscore>${passMark}</adlcp:masteryscore>` : ''
  const xmlTitle = escapeMarkup(printable(title).slice(0, titleLengthMax))
  return `<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="kubarium-${stem.replace(/\W/g, '-')}" version="1"
  xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2"
  xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
  <metadata><schema>ADL SCORM</schema><schemaversion>1.2</schemaversion></metadata>
  <organizations default="course">
    <organization identifier="course">
      <title>${xmlTitle}</title>
      <item identifier="lesson" identifierref="page"><title>${xmlTitle}</title>${masteryScore}</item>
    </organization>
  </organizations>
  <resources>
    <resource identifier="page" type="webcontent" adlcp:scormtype="sco" href="index.html">
      ${[...site.keys()].map((file) => `<file href="${escapeMarkup(file)}"/>`).join('\n      ')}
    </resource>
  </resources>
</manifest>
`
}
