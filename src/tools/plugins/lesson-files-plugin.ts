// A Vite plugin that resolves `LESSON.md?entry` to the lesson's entry in the catalog: its title, its
// number of steps and the URL of its text. `src/teaching/lessons/lesson-file.ts` reads the entry.
import fs from 'node:fs'
import path from 'node:path'
import type { Plugin } from 'vite'

export const fenceOrComment = /^ *(`{3,}|~{3,}).*?^ *\1[`~]*\s*?$|^<!--.*?-->/gms

/**
 * Reads only the headings, because parsing every lesson would slow each build down.
 * `src/teaching/lessons/catalog.test.ts` compares the result with the parser's.
 */
export function summarizeLesson(text: string): { title: string; stepCount: number } {
  const prose = text.replace(fenceOrComment, '')
  const vary = /^### +Vary\b(.*?)^#/ims.exec(prose)?.[1] ?? ''
  let title = /^# +(.+)/m.exec(prose)?.[1] ?? ''
  for (const [, name, firstValue = ''] of vary.matchAll(/^[-+*] +(\S+?) *:([^,\n]*)/gm)) {
    title = title.replace(/\$\{\{ *(\S+?) *\}\}/g, (placeholder, used) =>
      used === name ? firstValue.trim() : placeholder,
    )
  }
  return { title: title.replaceAll('`', '').trim(), stepCount: prose.match(/^## /gm)?.length ?? 0 }
}

/**
 * The built page gets a file for each text. The command, tests and the dev server get a `data:` URL.
 * The text is a JSON string, because some hosts refuse or convert `.md` files.
 */
export function lessonFiles(): Plugin {
  return {
    name: 'lesson-files',
    load: {
      filter: { id: /\.md\?entry$/ },
      handler(id) {
        const file = id.slice(0, -'?entry'.length)
        const text = fs.readFileSync(file, 'utf8')
        const source = JSON.stringify(text)
        const name = `lesson-${path.basename(file, '.md').replace(/^\d+-/, '')}.json`
        const { command, consumer } = this.environment.config
        const url =
          command === 'build' && consumer === 'client'
            ? `import.meta.ROLLUP_FILE_URL_${this.emitFile({ type: 'asset', name, source })}`
            : `'data:application/json;base64,${Buffer.from(source).toString('base64')}'`
        return `export default { ...${JSON.stringify(summarizeLesson(text))}, url: ${url} }`
      },
    },
  }
}
