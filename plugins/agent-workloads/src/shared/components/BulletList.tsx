import type { ReactNode } from 'react';

export const BulletList = ({ items }: { items: readonly ReactNode[] }) =>
  items.length > 0 && (
    <ul style={{ margin: 0, paddingLeft: 20 }}>
      {items.map((item, index) => (
        <li key={index}>{item}</li>
      ))}
    </ul>
  );
