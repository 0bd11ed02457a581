// Apart from `find-notes.ts`, whose tables must not load before the first picture.
export const CURLY_QUOTES = "They're part of the text here. Use straight quotes."
