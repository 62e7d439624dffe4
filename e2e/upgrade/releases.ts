export const FIRST = '0a21568.tar.br';
export const WITHOUT_REQUESTS = [FIRST, 'c36184e4.tar.br'];
export const WITHOUT_STORED_DEFAULTS = '15110028.tar.br';
/** They also have no batches, budgets or spot checks. */
export const WITHOUT_STOPS = [...WITHOUT_REQUESTS, WITHOUT_STORED_DEFAULTS];
export const BEFORE_0_3 = [...WITHOUT_STOPS, '4aff8503.tar.br'];
export const BEFORE_0_4 = [...BEFORE_0_3, '47d01907.tar.br'];
export const UP_TO_0_4 = [...BEFORE_0_4, '0723820a.tar.br'];
export const UP_TO_0_5 = [...UP_TO_0_4, '24e77f59.tar.br'];
export const UP_TO_0_6 = [...UP_TO_0_5, '4f77c68f.tar.br'];
export const UP_TO_0_7 = [...UP_TO_0_6, '964efdf1.tar.br'];

export const toRelease = (file: string): string => file.replace('.tar.br', '');
