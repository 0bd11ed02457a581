// This is separate from `find-notes.ts`, so that importing it doesn't load that file's tables before the first render.
export const CURLY_QUOTES = "They're part of the text here. Use straight quotes."
