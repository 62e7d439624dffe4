import { array, assert, constantFrom, property, string } from 'fast-check';
import { readCsv } from './csv';

it.each([
  [
    'texts and numbers',
    'invoice,supplier,amount\n1001,"Kim, Lee",1250.00 EUR\n1002,Noir,\n',
    {
      head: ['invoice', 'supplier', 'amount'],
      rows: [
        ['1001', 'Kim, Lee', '1250.00 EUR'],
        ['1002', 'Noir', ''],
      ],
    },
  ],
  [
    'an empty first name, as pandas writes it',
    ',amount\n0,12.5\n1,700\n',
    {
      head: ['', 'amount'],
      rows: [
        ['0', '12.5'],
        ['1', '700'],
      ],
    },
  ],
  [
    'a row of units',
    'invoice,amount\n,EUR\n1001,1250.00\n',
    {
      head: ['invoice', 'amount'],
      rows: [
        ['', 'EUR'],
        ['1001', '1250.00'],
      ],
    },
  ],
  [
    'a cell behind the last column',
    'invoice, amount\n1001, 1250, URGENT\n1002, 89\n',
    {
      head: ['invoice', ' amount'],
      rows: [
        ['1001', ' 1250', ' URGENT'],
        ['1002', ' 89'],
      ],
    },
  ],
  [
    'a first line that names the separator',
    'sep=;\r\nRechnung;Betrag\r\n1001;1.250,00\r\n',
    { head: ['Rechnung', 'Betrag'], rows: [['1001', '1.250,00']] },
  ],
  [
    'commas in names',
    'Name, first name;Amount\nMüller, Eva;1250\n',
    { head: ['Name, first name', 'Amount'], rows: [['Müller, Eva', '1250']] },
  ],
  [
    'one column with decimal commas',
    'amount\n12,50\n-1.007,25\n',
    { head: ['amount'], rows: [['12,50'], ['-1.007,25']] },
  ],
  [
    'several kinds of line ends',
    'invoice,amount\r\n1001,1\r\n\n1002,2\r1003,3',
    {
      head: ['invoice', 'amount'],
      rows: [
        ['1001', '1'],
        ['1002', '2'],
        ['1003', '3'],
      ],
    },
  ],
])('finds the head of a file with %s', (_, text, table) => {
  expect(readCsv(text)).toEqual(table);
});

it.each([
  [
    'a title',
    'Open invoices, December 2026\n\ninvoice,amount\n1001,89.90\n',
    [
      ['Open invoices', ' December 2026'],
      ['invoice', 'amount'],
      ['1001', '89.90'],
    ],
  ],
  [
    'a head of two lines',
    '2025;;2026;\nnet;gross;net;gross\n1,5;2,5;3,5;4,5\n',
    [
      ['2025', '', '2026', ''],
      ['net', 'gross', 'net', 'gross'],
      ['1,5', '2,5', '3,5', '4,5'],
    ],
  ],
  [
    'a title above two columns',
    'Rechnungen\n\nNummer;Betrag\n1001;1,50\n',
    [['Rechnungen'], ['Nummer', 'Betrag'], ['1001', '1,50']],
  ],
  [
    'quotes with a backslash',
    'a,"Jacket 12\\" wide"\nb,"Tent, green"\n',
    [
      ['a', 'Jacket 12" wide'],
      ['b', 'Tent, green'],
    ],
  ],
  [
    'no head',
    'Kern;12,50\nRao;7,25\n',
    [
      ['Kern', '12,50'],
      ['Rao', '7,25'],
    ],
  ],
  ['only decimal commas', '12,50\n7,25', [['12,50'], ['7,25']]],
  [
    'words only',
    'name\trole\nEva\t"x\r\ny"\n',
    [
      ['name', 'role'],
      ['Eva', 'x\ny'],
    ],
  ],
  ['a code fence', '```csv\na,b\n```\n', [['```csv'], ['a', 'b'], ['```']]],
  [
    'a quote without an end',
    'a,b\n"x,y\nz,2\n',
    [
      ['a', 'b'],
      ['"x', 'y'],
      ['z', '2'],
    ],
  ],
  [
    'text behind a quote',
    '"Big" tent,12\n"Small" tent,13\n',
    [
      ['"Big" tent', '12'],
      ['"Small" tent', '13'],
    ],
  ],
  ['nothing', '', []],
])('shows the rows of a file with %s as they are', (_, text, rows) => {
  expect(readCsv(text)).toEqual({ rows });
});

it('is fast when many numbers stand in one line', () => {
  expect(readCsv(`a\n${'111,'.repeat(10_000)}`).rows).toHaveLength(1);
});

it('reads each cell that the rules of RFC 4180 can write', async () => {
  const unit = constantFrom(...'<>&*_~[]|\\=+-,;\t"\'\n aé1א😀');
  const row = array(string({ unit, maxLength: 6 }), {
    minLength: 2,
    maxLength: 2,
  });
  const quoted = (cell: string) => `"${cell.replaceAll('"', '""')}"`;
  await assert(
    property(array(row, { minLength: 2, maxLength: 5 }), table => {
      const lines = table.map(cells => cells.map(quoted).join(','));
      const { head, rows } = readCsv(lines.join('\r\n'));
      expect(head ? [head, ...rows] : rows).toEqual(
        table.filter(cells => cells.join('').trim()),
      );
    }),
    { seed: 1, numRuns: 500 },
  );
});
