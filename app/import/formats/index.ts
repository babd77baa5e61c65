// Reads the tables of a file. Its content decides the format, because names are often wrong.
import { readFileSync, statSync } from 'node:fs'
import { NotImportable, type Note, type Table } from '../table.ts'
import { mebibyte, xmlPartsOf } from './archive.ts'

const mostMebibytes = 20
const saveAs = 'Save it as .xlsx, .docx or .csv'

export async function readTables(path: string, encoding: string | undefined, note: Note): Promise<Table[]> {
  const bytes = bytesOf(path)
  const start = bytes.toString('latin1', 0, 100)
  if (start.startsWith('\xd0\xcf\x11\xe0'))
    throw new NotImportable(
      bytes.includes('EncryptedPackage', 0, 'utf16le')
        ? 'it is encrypted. Save a copy without the password or the sensitivity label'
        : `it has the old format .xls or .doc. ${saveAs}`,
    )
  if (/^(?:\xef\xbb\xbf)?\s*(?:%PDF|\{\\rtf|<[?!]|<html|<table|MIME-Version)/i.test(start))
    throw new NotImportable(`it is a PDF, RTF, HTML or XML file. ${saveAs}`)
  if (!start.startsWith('PK\x03\x04')) return [(await import('./csv.ts')).readCsv(bytes, encoding, note)]
  const parts = xmlPartsOf(bytes)
  if (parts.has('xl/workbook.xml')) return (await import('./excel.ts')).readExcel(bytes, parts, note)
  const body = parts.get('word/document.xml') ?? parts.get('word/document2.xml')
  if (body !== undefined) return (await import('./word.ts')).readWord(body, parts, note)
  throw new NotImportable(`it has another format, such as .ods, .odt or .xlsb. ${saveAs}`)
}

function bytesOf(path: string): Buffer {
  const found = statSync(path, { throwIfNoEntry: false })
  if (!found?.isFile()) throw new NotImportable(found ? 'it is not a file' : 'there is no such file')
  if (found.size === 0) throw new NotImportable('it is empty')
  if (found.size > mostMebibytes * mebibyte)
    throw new NotImportable(`it is larger than the limit of ${mostMebibytes} MiB. Copy the cases to a new file`)
  return readFileSync(path)
}
