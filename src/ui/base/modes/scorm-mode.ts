import { type PackagedLesson, scormMetaName } from '#teaching/lessons/packaged-lesson'

/** Undefined unless the page is part of a SCORM package. */
export function packagedLesson(): PackagedLesson | undefined {
  const meta = document.querySelector<HTMLMetaElement>(`meta[name="${scormMetaName}"]`)
  return meta ? JSON.parse(meta.content) : undefined
}
